package io.kodama.feature.importexport;

import io.kodama.core.api.CoreStores;
import io.kodama.core.auth.TeamSettingsService;
import io.kodama.core.rules.SendingRuleStore;
import io.kodama.core.store.postgres.PostgresMessageStore;
import io.kodama.core.uploads.UploadPolicy;
import io.kodama.feature.attachments.AttachmentSettings;
import io.kodama.feature.attachments.BlobStores;
import io.kodama.feature.attachments.FileReceiver;
import io.kodama.feature.attachments.FileStore;
import io.kodama.feature.attachments.StorageOwnership;
import io.kodama.feature.attachments.StorageQuotas;
import io.kodama.feature.attachments.StorageUsageStore;
import io.kodama.feature.compliance.PostgresRetentionStore;
import io.kodama.feature.emoji.CustomEmojiStore;
import io.kodama.feature.importexport.imports.ImportDependencies;
import io.kodama.feature.importexport.imports.ImportFileFetcher;
import io.kodama.feature.importexport.imports.ImportLimitException;
import io.kodama.feature.importexport.imports.ImportReport;
import io.kodama.feature.importexport.imports.ImportSource;
import io.kodama.feature.importexport.imports.ImportStore;
import io.kodama.feature.importexport.imports.Importer;
import io.kodama.feature.importexport.imports.NothingToImportException;
import io.kodama.feature.importexport.imports.UserMapping;
import io.kodama.feature.importexport.personal.PersonalStateStore;
import io.kodama.feature.integrations.bots.BotStore;
import io.kodama.feature.sidebar.SidebarStore;
import io.kodama.feature.users.UserAdminStore;
import io.kodama.platform.blob.BlobStore;
import io.kodama.platform.config.Config;
import io.kodama.platform.fileworker.FileWorker;
import io.kodama.platform.runtime.Lifecycle;
import io.kodama.platform.runtime.StartupException;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.InstantSource;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Imports data from another chat system, whether or not the servers are running. */
public final class ImportRunner {

  private ImportRunner() {}

  /**
   * Runs an import.
   *
   * @param dryRun whether this is a dry run that changes nothing
   * @param progress receives progress messages
   * @param skipped receives a line for every record that is skipped or fails
   */
  public static ImportReport run(
      CoreStores stores,
      LongSupplier ids,
      InstantSource clock,
      Config config,
      ImportFile file,
      ImportFileFetcher fetcher,
      UserMapping mapping,
      boolean dryRun,
      Consumer<String> progress,
      Consumer<String> skipped)
      throws StartupException {
    TeamSettingsService teamSettings =
        new TeamSettingsService(stores.settings(), config.team(), () -> config, clock);
    try (ImportSource source = openSource(file);
        Lifecycle lifecycle = new Lifecycle()) {
      ImportDependencies ports =
          new ImportDependencies(
              new ImportStore(stores.database()),
              stores.users(),
              new PostgresMessageStore(stores.database(), ids),
              stores.changes(),
              new CustomEmojiStore(stores.database()),
              new UserAdminStore(stores.database()),
              stores.profiles(),
              new BotStore(stores.database()),
              stores.rooms(),
              new PostgresRetentionStore(stores.database()),
              stores.settings(),
              new SendingRuleStore(stores.database()),
              new SidebarStore(stores.database()),
              new PersonalStateStore(stores.database()),
              teamSettings,
              ids,
              clock,
              dryRun ? null : fileReceiver(stores, ids, clock, config, teamSettings, lifecycle),
              fetcher,
              dryRun);
      return new Importer(ports, source, progress, skipped).run(mapping);
    } catch (NothingToImportException e) {
      throw new StartupException(String.valueOf(e.getMessage()), e);
    } catch (ImportLimitException e) {
      throw new StartupException("Nothing was imported. " + e.getMessage(), e);
    } catch (IOException | UncheckedIOException e) {
      throw new StartupException(
          "The import stopped early (%s). The data imported so far is kept. Run the import again to continue."
              .formatted(StartupException.rootMessage(e)),
          e);
    }
  }

  private static ImportSource openSource(ImportFile file) throws StartupException {
    try {
      return ImportFormatDetector.open(file);
    } catch (IOException e) {
      throw new StartupException(String.valueOf(e.getMessage()), e);
    }
  }

  private static @Nullable FileReceiver fileReceiver(
      CoreStores stores,
      LongSupplier ids,
      InstantSource clock,
      Config config,
      TeamSettingsService teamSettings,
      Lifecycle lifecycle)
      throws StartupException {
    BlobStores.Backend storage =
        BlobStores.open(config, new Metrics(), clock, lifecycle).orElse(null);
    if (storage == null) {
      return null;
    }
    BlobStore blobs =
        new StorageOwnership(config, stores.database(), storage).verifiedBackend().files();
    FileWorker previews = new FileWorker(config.get(AttachmentSettings.HEIF_DECODERS));
    lifecycle.onStop("previews", previews::close);
    return new FileReceiver(
        blobs,
        new FileStore(stores.database()),
        new StorageQuotas(new StorageUsageStore(stores.database()), teamSettings::current, clock),
        UploadPolicy.load(config, stores.database(), clock),
        previews,
        ids,
        clock);
  }
}
