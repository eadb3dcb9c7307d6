package io.kodama.feature.importexport;

import io.kodama.core.api.CoreStores;
import io.kodama.core.auth.TeamRules;
import io.kodama.core.store.postgres.PostgresMessageStore;
import io.kodama.feature.attachments.FileFigureStore;
import io.kodama.feature.attachments.FileStore;
import io.kodama.feature.attachments.FileVaults;
import io.kodama.feature.attachments.Quotas;
import io.kodama.feature.attachments.Receiver;
import io.kodama.feature.compliance.PostgresRetentionStore;
import io.kodama.feature.emoji.EmojiStore;
import io.kodama.feature.importexport.imports.Fetcher;
import io.kodama.feature.importexport.imports.ImportLimitException;
import io.kodama.feature.importexport.imports.ImportStore;
import io.kodama.feature.importexport.imports.Importer;
import io.kodama.feature.importexport.imports.NothingToImportException;
import io.kodama.feature.importexport.imports.Report;
import io.kodama.feature.importexport.imports.Source;
import io.kodama.feature.integrations.bots.BotStore;
import io.kodama.feature.users.PeopleStore;
import io.kodama.platform.config.Config;
import io.kodama.platform.image.Previews;
import io.kodama.platform.runtime.Lifecycle;
import io.kodama.platform.runtime.StartFailure;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Imports data from another chat system, whether or not the servers are running. */
public final class Imports {

  private static final InstantSource CLOCK = InstantSource.system();

  private Imports() {}

  /**
   * Runs an import.
   *
   * @param file the export
   * @param zone the time zone of timestamps that specify none
   * @param people a user list that maps the export's users, or null
   * @param isTrial whether this is a dry run that changes nothing
   * @param progress receives progress messages
   */
  public static Report run(
      CoreStores stores,
      LongSupplier ids,
      Config config,
      Path file,
      ZoneId zone,
      Fetcher fetcher,
      @Nullable Path people,
      boolean isTrial,
      Consumer<String> progress)
      throws StartFailure {
    return run(stores, ids, config, file, zone, fetcher, people, isTrial, progress, _ -> {});
  }

  /**
   * @param skipped receives a line for every record that is skipped or fails
   */
  public static Report run(
      CoreStores stores,
      LongSupplier ids,
      Config config,
      Path file,
      ZoneId zone,
      Fetcher fetcher,
      @Nullable Path people,
      boolean isTrial,
      Consumer<String> progress,
      Consumer<String> skipped)
      throws StartFailure {
    TeamRules rules = new TeamRules(stores.settings(), config.team(), CLOCK);
    try (Source source = source(file, zone);
        Lifecycle lifecycle = new Lifecycle()) {
      Importer.Ports ports =
          new Importer.Ports(
              new ImportStore(stores.database()),
              stores.users(),
              new PostgresMessageStore(stores.database(), ids),
              stores.changes(),
              new EmojiStore(stores.database()),
              new PeopleStore(stores.database()),
              stores.profiles(),
              new BotStore(stores.database()),
              stores.rooms(),
              new PostgresRetentionStore(stores.database()),
              stores.settings(),
              rules,
              ids,
              CLOCK,
              isTrial ? null : receiver(stores, ids, config, rules, lifecycle),
              fetcher,
              isTrial);
      return new Importer(ports, source, progress, skipped).run(people);
    } catch (NothingToImportException e) {
      throw new StartFailure(String.valueOf(e.getMessage()), e);
    } catch (ImportLimitException e) {
      throw new StartFailure("Nothing was imported. " + e.getMessage(), e);
    } catch (IOException | UncheckedIOException e) {
      throw new StartFailure(
          "the import ended early (%s); what came is kept: run it again"
              .formatted(StartFailure.root(e)),
          e);
    }
  }

  private static Source source(Path file, ZoneId zone) throws StartFailure {
    try {
      return ImportFiles.open(file, zone);
    } catch (IOException e) {
      throw new StartFailure(String.valueOf(e.getMessage()), e);
    }
  }

  private static @Nullable Receiver receiver(
      CoreStores stores, LongSupplier ids, Config config, TeamRules rules, Lifecycle lifecycle)
      throws StartFailure {
    FileVaults.Place place = FileVaults.open(config, new Metrics(), CLOCK, lifecycle).orElse(null);
    if (place == null) {
      return null;
    }
    Previews previews = new Previews(config.heifDecoders());
    lifecycle.onStop("previews", previews::close);
    return new Receiver(
        place.files(),
        new FileStore(stores.database()),
        new Quotas(new FileFigureStore(stores.database()), rules::now, CLOCK),
        previews,
        ids,
        CLOCK);
  }
}
