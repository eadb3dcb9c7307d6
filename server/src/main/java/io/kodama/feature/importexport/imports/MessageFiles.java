package io.kodama.feature.importexport.imports;

import io.kodama.feature.attachments.Receiver;
import io.kodama.feature.attachments.Receiver.Incoming;
import io.kodama.feature.attachments.Receiver.Outcome;
import io.kodama.feature.importexport.imports.Report.End;
import io.kodama.feature.importexport.imports.Report.Kind;
import io.kodama.feature.importexport.imports.RoomWriter.Item;
import io.kodama.feature.importexport.imports.Source.LeftOut;
import io.kodama.feature.importexport.imports.SourceMessage.SourceFile;
import io.kodama.model.Attachment;
import io.kodama.model.FileId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Imports the attachments of one room's messages. Files are imported with their message. A later
 * import adds those that were unavailable, each at most once. Not thread-safe.
 */
final class MessageFiles {

  private final Importer.Ports ports;
  private final Source source;
  private final Report report;
  private final String place;
  private final long maxFileSize;

  /** An attachment of a message, with its deterministic import id. */
  private record Piece(UUID id, SourceFile file) {}

  /**
   * @param place the name of the room in the report
   * @param maxFileSize in bytes
   */
  MessageFiles(Importer.Ports ports, Source source, Report report, String place, long maxFileSize) {
    this.maxFileSize = maxFileSize;
    this.ports = ports;
    this.source = source;
    this.report = report;
    this.place = place;
  }

  /**
   * Returns the ids of the message parts over which the attachments of a source message are
   * distributed.
   */
  static Stream<UUID> parts(Item item) {
    int count = Math.ceilDiv(item.message().files().size(), Attachment.MAX_IN_MESSAGE);
    return IntStream.range(0, count).mapToObj(item::part);
  }

  private static List<Piece> pieces(Item item) {
    List<SourceFile> files = item.message().files();
    return IntStream.range(0, files.size())
        .mapToObj(
            number -> {
              String name = item.id() + "/file/" + number;
              UUID id = UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
              return new Piece(id, files.get(number));
            })
        .toList();
  }

  /** Counts the attachments of new messages. */
  void announce(List<Item> news) {
    news.forEach(item -> item.message().files().forEach(this::announce));
  }

  /** Counts a file as imported and returns true, or reports why it is skipped. */
  private boolean announce(SourceFile file) {
    if (ports.files().isWithin(file)) {
      report.add(Kind.FILES, End.IMPORTED);
      return true;
    }
    report.leftOut(Kind.FILES, file.whyNot(), file.shown(nameOf(file)));
    return false;
  }

  private String nameOf(SourceFile file) {
    return place + ": " + file.name();
  }

  /** Stores the available attachments of a new message. */
  List<FileId> receive(RoomId home, UserId author, Item item) {
    return pieces(item).stream()
        .filter(piece -> ports.files().isWithin(piece.file()))
        .flatMap(piece -> receive(home, author, piece).stream())
        .toList();
  }

  /**
   * Adds missing attachments to previously imported messages.
   *
   * @param seqs the sequence numbers of those messages and their parts
   */
  void complete(
      RoomId home,
      List<Item> there,
      Map<UUID, Long> seqs,
      Function<SourceMessage, UserId> authors) {
    List<UUID> asked =
        there.stream().flatMap(item -> pieces(item).stream()).map(Piece::id).toList();
    if (asked.isEmpty()) {
      return;
    }
    Set<UUID> known = ports.imports().knownFiles(asked);
    report.add(Kind.FILES, End.THERE_ALREADY, known.size());
    Map<Item, List<Piece>> missing = new LinkedHashMap<>();
    for (Item item : there) {
      List<Piece> pieces =
          pieces(item).stream().filter(piece -> !known.contains(piece.id())).toList();
      if (!pieces.isEmpty()) {
        missing.put(item, pieces);
      }
    }
    Map<Long, Integer> counts =
        ports
            .imports()
            .countFiles(
                home, missing.keySet().stream().flatMap(item -> places(item, seqs)).toList());
    missing.forEach(
        (item, pieces) -> {
          Map<Long, Integer> free = new LinkedHashMap<>();
          places(item, seqs)
              .filter(counts::containsKey)
              .forEach(
                  seq -> free.put(seq, Attachment.MAX_IN_MESSAGE - counts.getOrDefault(seq, 0)));
          complete(home, pieces, free, () -> authors.apply(item.message()));
        });
  }

  private static Stream<Long> places(Item item, Map<UUID, Long> seqs) {
    return parts(item).flatMap(part -> Stream.ofNullable(seqs.get(part)));
  }

  /**
   * @param free the number of files that each part of the message can still hold; empty if the
   *     message was deleted
   */
  private void complete(
      RoomId home, List<Piece> missing, Map<Long, Integer> free, Supplier<UserId> author) {
    if (free.isEmpty()) {
      missing.forEach(piece -> report.leftOut(Kind.FILES, LeftOut.DELETED, nameOf(piece.file())));
      return;
    }
    List<Piece> coming = missing.stream().filter(piece -> announce(piece.file())).toList();
    int next = 0;
    for (Map.Entry<Long, Integer> part : free.entrySet()) {
      int end = Math.min(coming.size(), next + Math.max(0, part.getValue()));
      if (!ports.isTrial() && end > next) {
        add(home, part.getKey(), author.get(), coming.subList(next, end));
      }
      next = end;
    }
    fail(coming.subList(next, coming.size()), "its message has as many as it takes");
  }

  private void add(RoomId home, long seq, UserId author, List<Piece> pieces) {
    List<Piece> kept = new ArrayList<>();
    List<FileId> files = new ArrayList<>();
    for (Piece piece : pieces) {
      receive(home, author, piece)
          .ifPresent(
              file -> {
                kept.add(piece);
                files.add(file);
              });
    }
    if (!files.isEmpty() && !ports.imports().addFiles(home, seq, files, RoomWriter.LOST)) {
      fail(kept, "its message was deleted here");
    }
  }

  private void fail(List<Piece> pieces, String why) {
    pieces.forEach(piece -> report.failed(Kind.FILES, nameOf(piece.file()), why));
  }

  private Optional<FileId> receive(RoomId home, UserId author, Piece piece) {
    SourceFile file = piece.file();
    Receiver receiver = ports.receiver();
    if (receiver == null) {
      fail(List.of(piece), "there is no place for files here");
      return Optional.empty();
    }
    try (InputStream bytes = ports.files().open(source, file)) {
      Outcome outcome =
          receiver.receive(new Incoming(home, author, file.name(), -1, bytes, null), maxFileSize);
      if (outcome instanceof Outcome.Kept(Attachment kept)) {
        ports.imports().rememberFile(piece.id(), kept.fileId());
        return Optional.of(kept.fileId());
      }
      fail(
          List.of(piece),
          switch (outcome) {
            case Outcome.TooLarge() -> "it is larger than files may be here (files.max-size)";
            case Outcome.OverQuota _ -> "there is no quota left for it";
            default -> "there is no room for it";
          });
    } catch (IOException e) {
      fail(List.of(piece), Objects.requireNonNullElse(e.getMessage(), e.toString()));
    }
    return Optional.empty();
  }
}
