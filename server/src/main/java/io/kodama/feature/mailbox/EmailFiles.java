package io.kodama.feature.mailbox;

import io.kodama.core.auth.TeamSettingsService;
import io.kodama.core.uploads.FileRejectedException;
import io.kodama.feature.attachments.AttachmentServices;
import io.kodama.feature.attachments.FileReceiver;
import io.kodama.feature.attachments.FileReceiver.Outcome;
import io.kodama.model.Attachment;
import io.kodama.model.FileId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Stores attachments under the upload policy. Blocking.
 *
 * @param storage empty in a cluster without file storage
 */
record EmailFiles(Optional<AttachmentServices.Storage> storage, TeamSettingsService team) {

  /** A file of an email. */
  record Source(String name, Content content) {}

  interface Content {
    InputStream open() throws IOException;
  }

  sealed interface Result {}

  record Stored(FileId id) implements Result {}

  /**
   * @param reason in English, as an upload would report it
   */
  record Refused(String reason) implements Result {}

  /** The blob store removes the files that a crash leaves behind. */
  Path createTempFile() throws IOException {
    return storage.isPresent()
        ? storage.get().blobs().createTempFile()
        : Files.createTempFile("kodama-", ".eml");
  }

  /**
   * @throws IOException if a later attempt may succeed
   */
  Result store(Source file, RoomId room, UserId sender) throws IOException {
    if (storage.isEmpty()) {
      return new Refused("File storage is not configured on this server.");
    }
    long maxBytes = team.current().maxFileSize();
    try (InputStream in = file.content().open()) {
      var incoming = new FileReceiver.IncomingFile(room, sender, file.name(), -1, in, null);
      return switch (storage.get().receiver().receive(incoming, maxBytes)) {
        case Outcome.Stored(Attachment stored) -> new Stored(stored.fileId());
        case Outcome.TooLarge() ->
            new Refused("The file exceeds the maximum size of " + maxBytes + " bytes.");
        case Outcome.OverQuota _ -> new Refused("The storage quota is used up.");
        case Outcome.DiskFull() ->
            throw new IOException("The server is out of disk space for files.");
        case Outcome.DigestMismatch() -> throw new IllegalStateException("No digest was declared");
      };
    } catch (FileRejectedException e) {
      e.rethrowIfTemporary();
      return new Refused(String.valueOf(e.getMessage()));
    }
  }
}
