package io.kodama.feature.compliance;

import io.kodama.core.api.CoreStores;
import io.kodama.core.audit.AuditAction;
import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.DependsOn;
import io.kodama.core.feature.Feature;
import io.kodama.core.uploads.UploadPolicy;
import io.kodama.feature.attachments.AttachmentServices;
import io.kodama.feature.attachments.AttachmentsFeature;
import io.kodama.feature.users.UsersFeature;
import io.kodama.platform.config.ServerRole;
import io.kodama.platform.db.Sql;
import io.kodama.platform.runtime.StartupException;
import java.util.List;
import java.util.Optional;

/** Message retention, legal holds and the export of one user's data. */
@DependsOn({AttachmentsFeature.class, UsersFeature.class})
public record ComplianceFeature(CoreServices core, AttachmentsFeature attachments)
    implements Feature {

  @Override
  public void start() {
    core.database()
        .addCleanupTask("delete the data of released legal holds", LegalHoldStore::sweep);
    if (core.hasRole(ServerRole.WORKER)) {
      RetentionJob retention =
          new RetentionJob(
              new PostgresRetentionStore(core.database()),
              () -> core.teamSettings().current().retentionDays(),
              core.jobs().deferringGuard(RetentionJob.JOB, core.database()),
              core.clock(),
              core.metrics());
      core.jobs().inBatches(RetentionJob.JOB, retention::runBatch);
    }
  }

  @Override
  public void registerRoutes(ApiContext api) throws StartupException {
    CoreStores stores = core.stores();
    Optional<AttachmentServices.Storage> files = attachments.files().storage();
    api.add(
        new RetentionRoutes(
            new PostgresRetentionStore(core.database()),
            api.access(),
            core.teamSettings(),
            core.clock()));
    api.add(new LegalHoldRoutes(stores, files, core.clock()));
    api.add(
        new AccountArchiveRoutes(
            new AccountArchive(stores, UploadPolicy.of(core), files, api.features()),
            stores.audit(),
            core.clock()));
  }

  @Override
  public List<AuditAction> auditActions() {
    return List.of(ComplianceAction.values());
  }

  @Override
  public List<Sql> userErasureStatements() {
    return List.of(DataExportStore.ERASE_USER);
  }

  @Override
  public List<Sql> expiryStatements() {
    return List.of(DataExportStore.DELETE_OUTDATED_ROOM_NAMES, HeldTextStore.DELETE_RELEASED);
  }
}
