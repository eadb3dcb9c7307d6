package io.kodama.feature.attachments;

import io.kodama.core.auth.TeamSettingsService;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.BodyStream;
import io.kodama.core.uploads.FileRejectedException;
import io.kodama.model.FileId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives {@linkplain StagedFileStore staged files}. Rejections are thrown as {@link
 * ApiException}.
 */
public record StagedUploads(
    AttachmentServices files, TeamSettingsService teamSettings, LongSupplier ids) {
  private static final Logger LOG = LoggerFactory.getLogger(StagedUploads.class);

  /** Checks that a file of this name and size would be accepted now, and returns an ID for it. */
  public FileId prepare(UserId sender, String name, long size) {
    long maxBytes = teamSettings.current().maxFileSize();
    if (size > maxBytes) {
      throw FileRoutes.tooLarge(maxBytes);
    }
    receiver().requireAllowed(name, size);
    if (!receiver().hasFreeSpace()) {
      throw FileRoutes.diskFull();
    }
    var exceeded = receiver().checkQuota(sender, size);
    if (exceeded.isPresent()) {
      throw FileRoutes.overQuota(exceeded.get());
    }
    return new FileId(ids.getAsLong());
  }

  /** Stores the content of a prepared file. A repeated upload never replaces the first. */
  public void receive(FileId id, UserId sender, String name, BodyStream body)
      throws FileRejectedException {
    long maxBytes = teamSettings.current().maxFileSize();
    var _ = body.fileName(); // rejects a form without a file
    var incoming =
        new FileReceiver.IncomingFile(
            new RoomId(id.value()), sender, name, body.declaredBytes(), body, null);
    try {
      if (files.store().find(id, sender).isEmpty()) {
        FileRoutes.requireStored(receiver().receive(id, incoming, maxBytes), maxBytes);
      }
    } catch (FileAlreadyExistsException e) {
      LOG.debug("Ignoring a repeated upload of file {}", id);
    } catch (FileRejectedException e) {
      throw e;
    } catch (IOException e) {
      LOG.atError().setCause(e).log("Failed to store a file");
      throw ApiException.filesUnavailable();
    }
  }

  private FileReceiver receiver() {
    return files.storage().orElseThrow(FileRoutes::storageNotConfigured).receiver();
  }
}
