package io.kodama.app.demo;

import io.kodama.feature.attachments.AttachmentServices;
import io.kodama.feature.attachments.FileReceiver;
import io.kodama.feature.attachments.FileReceiver.IncomingFile;
import io.kodama.model.FileId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Uploads the demo's attachments. */
record FileSeeder(AttachmentServices files) {

  private static final Logger LOG = LoggerFactory.getLogger(FileSeeder.class);

  /**
   * Returns the IDs to attach to a message. The list is empty if the server has no file storage or
   * cannot store the file, because the rest of the demo works without it.
   */
  List<FileId> upload(Line.@Nullable File file, RoomId room, UserId sender) {
    if (file == null || files.storage().isEmpty()) {
      return List.of();
    }
    byte[] bytes = file.content().get();
    IncomingFile incoming =
        new IncomingFile(
            room, sender, file.name(), bytes.length, new ByteArrayInputStream(bytes), null);
    try {
      FileReceiver.Outcome outcome =
          files.storage().get().receiver().receive(incoming, bytes.length);
      if (outcome instanceof FileReceiver.Outcome.Stored stored) {
        return List.of(stored.file().fileId());
      }
      LOG.warn(
          "Skipped the demo file {} because the upload was rejected: {}", file.name(), outcome);
    } catch (IOException e) {
      LOG.warn("Skipped the demo file {} because it could not be stored", file.name(), e);
    }
    return List.of();
  }
}
