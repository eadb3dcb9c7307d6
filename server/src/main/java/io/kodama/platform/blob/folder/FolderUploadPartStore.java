package io.kodama.platform.blob.folder;

import io.kodama.model.UploadId;
import io.kodama.platform.blob.DiskSyncQueue;
import io.kodama.platform.blob.UploadPartStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores parts in one folder per upload, next to the files of a {@link FolderBlobStore}. */
final class FolderUploadPartStore implements UploadPartStore {

  private static final Logger LOG = LoggerFactory.getLogger(FolderUploadPartStore.class);
  private static final String UPLOADS = "uploads";

  private final Path uploads;
  private final DiskSyncQueue syncQueue;

  /**
   * @param folder the folder of the blob store that creates the temporary files
   * @param syncQueue the sync queue of its disk
   * @throws IOException if the folder cannot be used
   */
  FolderUploadPartStore(Path folder, DiskSyncQueue syncQueue) throws IOException {
    this.syncQueue = syncQueue;
    this.uploads = Files.createDirectories(folder.toAbsolutePath().normalize().resolve(UPLOADS));
  }

  @Override
  public void deleteUnmodifiedSince(Instant since) throws IOException {
    try (DirectoryStream<Path> all = Files.newDirectoryStream(uploads)) {
      for (Path upload : all) {
        if (Files.getLastModifiedTime(upload).toInstant().isBefore(since)) {
          remove(upload);
        }
      }
    } catch (NoSuchFileException e) {
      LOG.debug("Another process already removed the file: {}", e.toString());
    }
  }

  @Override
  public void put(UploadId upload, long part, Path tempFile) throws IOException {
    syncQueue.sync(tempFile, StandardOpenOption.WRITE);
    Path directory = directoryOf(upload);
    if (!Files.isDirectory(directory)) {
      Files.createDirectories(directory);
      syncQueue.sync(uploads, StandardOpenOption.READ);
    }
    Files.move(tempFile, directory.resolve(Long.toString(part)), StandardCopyOption.ATOMIC_MOVE);
    syncQueue.sync(directory, StandardOpenOption.READ);
  }

  @Override
  public InputStream read(UploadId upload, long part) throws IOException {
    return Files.newInputStream(directoryOf(upload).resolve(Long.toString(part)));
  }

  @Override
  public void delete(UploadId upload) throws IOException {
    remove(directoryOf(upload));
  }

  private static void remove(Path directory) throws IOException {
    try (DirectoryStream<Path> parts = Files.newDirectoryStream(directory)) {
      for (Path part : parts) {
        Files.deleteIfExists(part);
      }
    } catch (NoSuchFileException e) {
      return; // no part was stored, or another process deleted the folder first
    }
    Files.deleteIfExists(directory);
  }

  private Path directoryOf(UploadId upload) {
    return uploads.resolve(upload.toString());
  }
}
