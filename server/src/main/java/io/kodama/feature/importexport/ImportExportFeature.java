package io.kodama.feature.importexport;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.DependsOn;
import io.kodama.core.feature.Feature;
import io.kodama.feature.attachments.AttachmentsFeature;
import io.kodama.feature.attachments.FilePorts;
import io.kodama.feature.compliance.ComplianceFeature;
import io.kodama.feature.emoji.EmojiFeature;
import io.kodama.feature.integrations.IntegrationsFeature;
import io.kodama.feature.users.UsersFeature;
import io.kodama.platform.runtime.OnDemand;
import io.kodama.platform.runtime.StartFailure;

/** Imports from Slack, Mattermost, LINE and Kodama, and exports. */
@DependsOn({
  AttachmentsFeature.class,
  ComplianceFeature.class,
  EmojiFeature.class,
  IntegrationsFeature.class,
  UsersFeature.class
})
public final class ImportExportFeature implements Feature {

  private final CoreServices core;
  private final AttachmentsFeature attachments;
  private final OnDemand.Opening<Moves> service;

  public ImportExportFeature(CoreServices core, AttachmentsFeature attachments) {
    this(
        core,
        attachments,
        () ->
            new PageMoves(
                core.config(),
                core.stores(),
                core.ids(),
                attachments.files().kept().map(FilePorts.Kept::vault).orElse(null)));
  }

  public ImportExportFeature(
      CoreServices core, AttachmentsFeature attachments, OnDemand.Opening<Moves> service) {
    this.core = core;
    this.attachments = attachments;
    this.service = service;
  }

  @Override
  public void registerRoutes(ApiContext api) throws StartFailure {
    api.add(
        new MoveRoutes(
            service.open(),
            api.access(),
            attachments.files().links(),
            api.authentication(),
            core.stores().audit(),
            core.clock()));
  }
}
