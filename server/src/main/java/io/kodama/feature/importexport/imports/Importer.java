package io.kodama.feature.importexport.imports;

import io.kodama.feature.importexport.imports.MessageSpool.RoomMessages;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Imports an export into a running server. An import can be interrupted and repeated: imported
 * records are recognized by their source ids, and only the rest is imported. Not thread-safe.
 * Memory use does not grow with the export.
 */
public final class Importer {

  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);

  private final ImportDependencies ports;
  private final ImportSource source;
  private final Consumer<String> progress;
  private final ImportReport report;

  /**
   * @param progress receives a line every few seconds
   * @param skipped receives a line for every record that is skipped or fails
   */
  public Importer(
      ImportDependencies ports,
      ImportSource source,
      Consumer<String> progress,
      Consumer<String> skipped) {
    this.ports = ports;
    this.source = source;
    this.progress = progress;
    this.report = new ImportReport(skipped);
  }

  /**
   * Reads the whole export, then stores it.
   *
   * @throws NothingToImportException if nothing in the export is recognized, or the mapping is
   *     invalid or incomplete
   * @throws ImportLimitException if the export exceeds a limit; nothing is stored
   */
  public ImportReport run(UserMapping mapping) throws IOException {
    try (MessageSpool spool = new MessageSpool();
        MessageSpool forwards = new MessageSpool()) {
      ProgressThrottle throttle = new ProgressThrottle();
      ImportContents contents =
          new ImportContents(
              ports,
              spool,
              report,
              () -> {
                if (throttle.isDue()) {
                  progress.accept("%,d messages read".formatted(spool.size()));
                }
              });
      source.read(contents);
      contents.finish(source);
      ImportAccountMatcher accounts =
          new ImportAccountMatcher(ports, source, report, contents.users(), mapping);
      Map<String, Long> known =
          ports
              .imports()
              .findMappings(ImportStore.Kind.ROOM, List.copyOf(contents.rooms().keySet()));
      TeamSettingsImporter settings =
          new TeamSettingsImporter(ports, contents, known.values(), report);
      accounts.resolveAll();
      contents
          .customEmoji()
          .forEach(new CustomEmojiImporter(ports, source, report, accounts)::importEmoji);
      AccessRuleImporter access =
          new AccessRuleImporter(ports, accounts, contents.accessRules(), report);
      access.importGroups();
      write(spool, forwards, contents.rooms(), known, accounts, settings.maxFileSize());
      forwards.forEach(new ForwardLinker(ports, source)::link);
      Map<String, Long> rooms =
          ports.imports().findMappings(ImportStore.Kind.ROOM, contents.rooms().keySet());
      access.importOthers(rooms);
      new PersonalStateImporter(ports, source, accounts, rooms, report)
          .importAll(contents.personalState());
      settings.apply();
    }
    return report;
  }

  /**
   * @param forwards receives the messages for {@link ForwardLinker}
   */
  private void write(
      MessageSpool spool,
      MessageSpool forwards,
      Map<String, SourceRoom> rooms,
      Map<String, Long> known,
      ImportAccountMatcher accounts,
      long maxFileSize)
      throws IOException {
    RoomImporter roomImporter = new RoomImporter(ports, accounts, report);
    Progress tracker = new Progress(spool.size());
    Map<String, SourceRoom> remaining = new LinkedHashMap<>(rooms);
    try (RoomWriterPool writers = new RoomWriterPool()) {
      for (RoomMessages next = spool.nextRoom(); next != null; next = spool.nextRoom()) {
        RoomMessages messages = next;
        SourceRoom room = Objects.requireNonNull(remaining.remove(messages.first().room()));
        writers.await(other -> roomImporter.mayShareTarget(room, other));
        RoomImporter.Target target =
            roomImporter.findOrCreate(room, known.get(room.id()), messages.first().atMillis());
        AttachmentImporter files =
            new AttachmentImporter(ports, source, report, target.name(), maxFileSize);
        ImportMessageWriter writer =
            new ImportMessageWriter(ports, source, accounts, report, room, target, files);
        Runnable finish = () -> roomImporter.finish(target, room, writer.authors());
        if (messages.size() > ImportMessageWriter.BATCH_SIZE) {
          writers.submit(room, () -> write(messages, writer, forwards, tracker), finish);
        } else {
          write(messages, writer, forwards, tracker);
          finish.run();
        }
      }
      writers.await(_ -> true);
    }
    for (SourceRoom empty : remaining.values()) {
      RoomImporter.Target target =
          roomImporter.findOrCreate(empty, known.get(empty.id()), ports.clock().millis());
      roomImporter.finish(target, empty, Set.of());
    }
  }

  private void write(
      RoomMessages messages, ImportMessageWriter writer, MessageSpool forwards, Progress tracker)
      throws IOException {
    messages.forEach(
        message -> {
          if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("interrupted");
          }
          writer.add(message);
          if (!ports.isDryRun() && message.extras().forward() != null) {
            synchronized (forwards) {
              forwards.add(message);
            }
          }
          tracker.step();
        });
    writer.flush();
  }

  /** Limits how often progress is reported. */
  private static final class ProgressThrottle {

    private long lastReportNanos = System.nanoTime();

    boolean isDue() {
      long now = System.nanoTime();
      boolean isDue = now - lastReportNanos > PROGRESS_INTERVAL.toNanos();
      lastReportNanos = isDue ? now : lastReportNanos;
      return isDue;
    }
  }

  /** Periodically reports progress and the estimated remaining time. Thread-safe. */
  private final class Progress {

    private final long total;
    private final long startNanos = System.nanoTime();
    private final ProgressThrottle throttle = new ProgressThrottle();
    private long processed;

    Progress(long total) {
      this.total = total;
    }

    synchronized void step() {
      processed++;
      if (throttle.isDue()) {
        double elapsedSeconds = (System.nanoTime() - startNanos) / 1e9;
        long remaining = Math.round(elapsedSeconds / processed * (total - processed));
        progress.accept(
            "%,d of %,d messages, about %s left"
                .formatted(
                    processed, total, remaining < 60 ? remaining + " s" : remaining / 60 + " min"));
      }
    }
  }
}
