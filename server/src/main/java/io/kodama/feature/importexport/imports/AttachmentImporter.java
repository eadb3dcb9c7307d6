package io.kodama.feature.importexport.imports;

import io.kodama.core.uploads.FileRejectedException;
import io.kodama.feature.attachments.FileReceiver;
import io.kodama.feature.attachments.FileReceiver.IncomingFile;
import io.kodama.feature.attachments.FileReceiver.Outcome;
import io.kodama.feature.attachments.TranscriptStore;
import io.kodama.feature.importexport.imports.ImportReport.Kind;
import io.kodama.feature.importexport.imports.ImportReport.Result;
import io.kodama.model.Attachment;
import io.kodama.model.FileId;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras.Forwarded;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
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
 *
 * @param roomName the name of the room in the report
 * @param maxFileSize in bytes
 */
record AttachmentImporter(
    ImportDependencies ports,
    ImportSource source,
    ImportReport report,
    String roomName,
    long maxFileSize) {

  /** The text of a message whose only content was a file that is missing from the export. */
  static final String MISSING_FILE_TEXT = "[file]";

  /** An attachment of a message, with its deterministic import id. */
  private record PendingFile(UUID id, SourceFile file) {}

  /**
   * Returns the ids of the message parts over which the attachments of a source message are
   * distributed.
   */
  static List<UUID> parts(ImportItem item) {
    int count = Math.ceilDiv(item.message().files().size(), Attachment.MAX_PER_MESSAGE);
    return count == 0 ? List.of() : IntStream.range(0, count).mapToObj(item::part).toList();
  }

  private static List<PendingFile> filesOf(ImportItem item) {
    return filesOf(item, "/file/", item.message().files());
  }

  private static List<PendingFile> filesOf(
      ImportItem item, String idPrefix, List<SourceFile> files) {
    if (files.isEmpty()) {
      return List.of();
    }
    return IntStream.range(0, files.size())
        .mapToObj(
            number -> {
              String name = item.id() + idPrefix + number;
              UUID id = UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
              return new PendingFile(id, files.get(number));
            })
        .toList();
  }

  /** Counts the attachments of new messages. */
  void count(List<ImportItem> newItems) {
    for (ImportItem item : newItems) {
      item.message().files().forEach(this::count);
      item.message().extras().forwardedFiles().forEach(this::count);
    }
  }

  /** Counts a file as imported and returns true, or reports why it is skipped. */
  private boolean count(SourceFile file) {
    if (ports.files().isAvailable(file)) {
      report.add(Kind.FILES, Result.IMPORTED);
      return true;
    }
    report.skipped(Kind.FILES, file.skipReason(), file.describe(nameOf(file)));
    return false;
  }

  private String nameOf(SourceFile file) {
    return roomName + ": " + file.name();
  }

  /** Stores the available attachments of a new message. */
  List<FileId> store(RoomId roomId, UserId author, ImportItem item) {
    return storeAvailable(roomId, author, filesOf(item)).stream().map(Attachment::fileId).toList();
  }

  /**
   * Stores forwarded files as unattached uploads. The message gets copies, and the uploads expire.
   */
  List<Attachment> storeForwarded(RoomId roomId, UserId author, ImportItem item) {
    List<SourceFile> files = item.message().extras().forwardedFiles();
    return storeAvailable(roomId, author, filesOf(item, "/forwarded/", files));
  }

  /** Copies the transcripts of the uploads from {@link #storeForwarded} to the message's files. */
  void copyForwardedTranscripts(Message message) {
    Forwarded forwarded = message.extras().forwarded();
    if (forwarded != null) {
      forwarded.files().stream()
          .filter(Attachment::isVoiceMessage)
          .forEach(copy -> transcripts().copyFromUpload(copy.fileId()));
    }
  }

  private TranscriptStore transcripts() {
    return new TranscriptStore(ports.imports().database());
  }

  private List<Attachment> storeAvailable(RoomId roomId, UserId author, List<PendingFile> files) {
    if (files.isEmpty()) {
      return List.of();
    }
    return files.stream()
        .filter(pendingFile -> ports.files().isAvailable(pendingFile.file()))
        .flatMap(pendingFile -> store(roomId, author, pendingFile).stream())
        .toList();
  }

  /**
   * Adds missing attachments to previously imported messages.
   *
   * @param seqs the sequence numbers of those messages and their parts
   */
  void addMissing(
      RoomId roomId,
      List<ImportItem> existing,
      Map<UUID, Long> seqs,
      Function<SourceMessage, UserId> authors) {
    List<UUID> fileIds =
        existing.stream()
            .<PendingFile>mapMulti((item, all) -> filesOf(item).forEach(all))
            .map(PendingFile::id)
            .toList();
    if (fileIds.isEmpty()) {
      return;
    }
    Set<UUID> known = ports.imports().findImportedFiles(fileIds);
    report.add(Kind.FILES, Result.THERE_ALREADY, known.size());
    Map<ImportItem, List<PendingFile>> missing = new LinkedHashMap<>();
    for (ImportItem item : existing) {
      List<PendingFile> pendingFiles =
          filesOf(item).stream().filter(pendingFile -> !known.contains(pendingFile.id())).toList();
      if (!pendingFiles.isEmpty()) {
        missing.put(item, pendingFiles);
      }
    }
    Map<Long, Integer> counts =
        ports
            .imports()
            .countFiles(
                roomId, missing.keySet().stream().flatMap(item -> seqsOf(item, seqs)).toList());
    missing.forEach(
        (item, pendingFiles) -> {
          Map<Long, Integer> free = new LinkedHashMap<>();
          seqsOf(item, seqs)
              .filter(counts::containsKey)
              .forEach(
                  seq -> free.put(seq, Attachment.MAX_PER_MESSAGE - counts.getOrDefault(seq, 0)));
          addMissing(roomId, pendingFiles, free, () -> authors.apply(item.message()));
        });
  }

  private static Stream<Long> seqsOf(ImportItem item, Map<UUID, Long> seqs) {
    return parts(item).stream().flatMap(part -> Stream.ofNullable(seqs.get(part)));
  }

  /**
   * @param free the number of files that each part of the message can still hold; empty if the
   *     message was deleted
   */
  private void addMissing(
      RoomId roomId, List<PendingFile> missing, Map<Long, Integer> free, Supplier<UserId> author) {
    if (free.isEmpty()) {
      missing.forEach(
          pendingFile ->
              report.skipped(Kind.FILES, SkipReason.DELETED, nameOf(pendingFile.file())));
      return;
    }
    List<PendingFile> available =
        missing.stream().filter(pendingFile -> count(pendingFile.file())).toList();
    int next = 0;
    for (Map.Entry<Long, Integer> part : free.entrySet()) {
      int end = Math.min(available.size(), next + Math.max(0, part.getValue()));
      if (!ports.isDryRun() && end > next) {
        add(roomId, part.getKey(), author.get(), available.subList(next, end));
      }
      next = end;
    }
    fail(
        available.subList(next, available.size()),
        "its message already has the maximum number of attachments");
  }

  private void add(RoomId roomId, long seq, UserId author, List<PendingFile> pendingFiles) {
    List<PendingFile> stored = new ArrayList<>();
    List<FileId> files = new ArrayList<>();
    for (PendingFile pendingFile : pendingFiles) {
      store(roomId, author, pendingFile)
          .ifPresent(
              file -> {
                stored.add(pendingFile);
                files.add(file.fileId());
              });
    }
    if (!files.isEmpty() && !ports.imports().addFiles(roomId, seq, files, MISSING_FILE_TEXT)) {
      fail(stored, "its message was deleted on this server");
    }
  }

  private void fail(List<PendingFile> pendingFiles, String reason) {
    pendingFiles.forEach(
        pendingFile -> report.failed(Kind.FILES, nameOf(pendingFile.file()), reason));
  }

  /**
   * Stores one file at a time, because the writers of all rooms share the source and the fetcher.
   */
  private Optional<Attachment> store(RoomId roomId, UserId author, PendingFile pendingFile) {
    synchronized (source) {
      return receive(roomId, author, pendingFile);
    }
  }

  private Optional<Attachment> receive(RoomId roomId, UserId author, PendingFile pendingFile) {
    SourceFile file = pendingFile.file();
    FileReceiver receiver = ports.receiver();
    if (receiver == null) {
      fail(List.of(pendingFile), "file storage is not configured (files.dir)");
      return Optional.empty();
    }
    try (InputStream bytes = ports.files().open(source, file)) {
      Outcome outcome =
          receiver.receive(
              new IncomingFile(roomId, author, file.name(), -1, bytes, null, true), maxFileSize);
      if (outcome instanceof Outcome.Stored(Attachment stored)) {
        ports.imports().saveImportedFile(pendingFile.id(), stored.fileId());
        if (file.transcript() != null && stored.isVoiceMessage()) {
          transcripts().save(stored.fileId(), file.transcript());
        }
        return Optional.of(stored);
      }
      fail(
          List.of(pendingFile),
          switch (outcome) {
            case Outcome.TooLarge() -> "it exceeds the maximum file size (files.max-size)";
            case Outcome.OverQuota _ -> "it exceeds the storage quota";
            default -> "there is not enough disk space";
          });
    } catch (IOException e) {
      if (e instanceof FileRejectedException rejected && rejected.isTemporary()) {
        throw new UncheckedIOException(e); // stops the import, which can be resumed
      }
      fail(List.of(pendingFile), Objects.requireNonNullElse(e.getMessage(), e.toString()));
    }
    return Optional.empty();
  }
}
