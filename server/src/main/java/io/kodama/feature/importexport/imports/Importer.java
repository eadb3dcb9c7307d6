package io.kodama.feature.importexport.imports;

import io.kodama.core.auth.TeamRules;
import io.kodama.core.store.ChangeStore;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.RoomStore;
import io.kodama.core.user.ProfileStore;
import io.kodama.core.user.SettingsStore;
import io.kodama.core.user.UserStore;
import io.kodama.feature.attachments.Receiver;
import io.kodama.feature.compliance.RetentionStore;
import io.kodama.feature.emoji.EmojiStore;
import io.kodama.feature.integrations.bots.BotStore;
import io.kodama.feature.users.PeopleStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Imports an export into a running server. An import can be interrupted and repeated: imported
 * records are recognized by their source ids, and only the rest is imported. Not thread-safe.
 * Memory use does not grow with the export.
 */
public final class Importer {

  private static final Duration BETWEEN_WORDS = Duration.ofSeconds(5);

  /**
   * The importer's dependencies.
   *
   * @param emoji the server's custom emoji
   * @param rules the team settings in effect
   * @param receiver stores files; null if there is no file storage
   * @param isTrial whether this is a dry run, which changes nothing
   */
  public record Ports(
      ImportStore imports,
      UserStore users,
      MessageStore messages,
      ChangeStore changes,
      EmojiStore emoji,
      PeopleStore people,
      ProfileStore profiles,
      BotStore bots,
      RoomStore rooms,
      RetentionStore retention,
      SettingsStore settings,
      TeamRules rules,
      LongSupplier ids,
      InstantSource clock,
      @Nullable Receiver receiver,
      Fetcher files,
      boolean isTrial) {}

  private final Ports ports;
  private final Source source;
  private final Consumer<String> progress;
  private final Report report;

  /**
   * @param progress receives a line every few seconds
   * @param skipped receives a line for every record that is skipped or fails
   */
  public Importer(Ports ports, Source source, Consumer<String> progress, Consumer<String> skipped) {
    this.ports = ports;
    this.source = source;
    this.progress = progress;
    this.report = new Report(skipped);
  }

  /**
   * Reads the whole export, then stores it.
   *
   * @param list the {@link PeopleFile}, which a dry run writes if it does not exist; null for none
   * @throws NothingToImportException if nothing in the export is recognized
   * @throws ImportLimitException if the export exceeds a limit; nothing is stored
   */
  public Report run(@Nullable Path list) throws IOException {
    try (Spool spool = new Spool()) {
      Pace pace = new Pace();
      Contents contents =
          new Contents(
              spool,
              report,
              () -> {
                if (pace.isTime()) {
                  progress.accept("%,d messages read".formatted(spool.size()));
                }
              });
      source.read(contents);
      contents.finish();
      Accounts accounts = new Accounts(ports, source, report, contents.people());
      Map<String, String> confirmed =
          list != null && Files.exists(list) ? PeopleFile.read(list) : Map.of();
      if (ports.isTrial() && list != null && !Files.exists(list)) {
        PeopleFile.write(list, accounts.lines());
      }
      Map<String, Long> known =
          ports.imports().known(ImportStore.Kind.ROOM, List.copyOf(contents.rooms().keySet()));
      TeamSettings settings =
          new TeamSettings(ports, contents.chosenSettings(), known.values(), report);
      accounts.settle(confirmed);
      contents.customEmoji().forEach(new TeamEmoji(ports, source, report, accounts)::bring);
      write(spool, contents.rooms(), known, accounts, settings.maxFileSize());
      settings.apply();
    }
    return report;
  }

  private void write(
      Spool spool,
      Map<String, SourceRoom> rooms,
      Map<String, Long> known,
      Accounts accounts,
      long maxFileSize)
      throws IOException {
    Rooms here = new Rooms(ports, accounts, report);
    Progress told = new Progress(spool.size());
    Map<String, SourceRoom> left = new LinkedHashMap<>(rooms);
    Iterator<SourceMessage> messages = spool.inOrder();
    SourceMessage next = messages.hasNext() ? messages.next() : null;
    while (!left.isEmpty()) {
      String id = next == null ? left.keySet().iterator().next() : next.room();
      SourceRoom room = Objects.requireNonNull(left.remove(id));
      long since = next == null ? ports.clock().instant().toEpochMilli() : next.atMillis();
      Rooms.Place place = here.find(room, known.get(id), since);
      MessageFiles files = new MessageFiles(ports, source, report, place.name(), maxFileSize);
      RoomWriter writer = new RoomWriter(ports, source, accounts, report, room, place, files);
      while (next != null && next.room().equals(id)) {
        writer.add(next);
        told.step();
        next = messages.hasNext() ? messages.next() : null;
      }
      writer.flush();
      here.finish(place, room, writer.authors());
    }
  }

  /** Limits how often progress is reported. */
  private static final class Pace {

    private long said = System.nanoTime();

    boolean isTime() {
      long now = System.nanoTime();
      boolean isTime = now - said > BETWEEN_WORDS.toNanos();
      said = isTime ? now : said;
      return isTime;
    }
  }

  /** Periodically reports progress and the estimated remaining time. */
  private final class Progress {

    private final long all;
    private final long began = System.nanoTime();
    private final Pace pace = new Pace();
    private long seen;

    Progress(long all) {
      this.all = all;
    }

    void step() {
      seen++;
      if (pace.isTime()) {
        double took = (System.nanoTime() - began) / 1e9;
        long left = Math.round(took / seen * (all - seen));
        progress.accept(
            "%,d of %,d messages, about %s left"
                .formatted(seen, all, left < 60 ? left + " s" : left / 60 + " min"));
      }
    }
  }
}
