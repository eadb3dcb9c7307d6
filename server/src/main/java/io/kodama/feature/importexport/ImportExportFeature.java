package io.kodama.feature.importexport;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.DependsOn;
import io.kodama.core.feature.Feature;
import io.kodama.core.uploads.UploadPolicy;
import io.kodama.feature.attachments.AttachmentServices;
import io.kodama.feature.attachments.AttachmentsFeature;
import io.kodama.feature.compliance.ComplianceFeature;
import io.kodama.feature.emoji.EmojiFeature;
import io.kodama.feature.groups.GroupsFeature;
import io.kodama.feature.importexport.imports.ImportStore;
import io.kodama.feature.integrations.IntegrationsFeature;
import io.kodama.feature.scheduled.ScheduledMessagesFeature;
import io.kodama.feature.sidebar.SidebarFeature;
import io.kodama.feature.users.UsersFeature;
import io.kodama.platform.db.Sql;
import io.kodama.platform.runtime.LazyResource;
import io.kodama.platform.runtime.StartupException;
import java.util.List;

/** Imports from Slack, Mattermost, LINE and Kodama, and exports. */
@DependsOn({
  AttachmentsFeature.class,
  ComplianceFeature.class,
  EmojiFeature.class,
  GroupsFeature.class,
  IntegrationsFeature.class,
  ScheduledMessagesFeature.class,
  SidebarFeature.class,
  UsersFeature.class
})
public final class ImportExportFeature implements Feature {

  private final CoreServices core;
  private final AttachmentsFeature attachments;
  private final LazyResource.Opener<ImportExportService> service;

  public ImportExportFeature(CoreServices core, AttachmentsFeature attachments) {
    this(
        core,
        attachments,
        () ->
            new DefaultImportExportService(
                core.config(),
                core.stores(),
                UploadPolicy.of(core),
                core.ids(),
                core.jobs(),
                core.clock(),
                attachments.files().storage().map(AttachmentServices.Storage::blobs).orElse(null)));
  }

  public ImportExportFeature(
      CoreServices core,
      AttachmentsFeature attachments,
      LazyResource.Opener<ImportExportService> service) {
    this.core = core;
    this.attachments = attachments;
    this.service = service;
  }

  @Override
  public void registerRoutes(ApiContext api) throws StartupException {
    api.add(
        new ImportExportRoutes(
            service.open(),
            api.access(),
            attachments.files().links(),
            api.authentication(),
            core.stores().audit(),
            core.clock()));
  }

  @Override
  public List<Sql> userErasureStatements() {
    return List.of(ImportStore.ERASE_USER, ImportRunStore.ERASE_USER);
  }

  @Override
  public List<Sql> expiryStatements() {
    return List.of(ImportRunStore.DELETE_OLD_RUNS, ExportRunStore.DELETE_OLD_RUNS);
  }
}
