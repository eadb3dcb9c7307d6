package io.kodama.app.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kodama.app.backup.BackupUploadStore.Copy;
import io.kodama.platform.config.Config;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the uploads of one backup to the {@link BackupUploadStore}, unless it has them. Blocking
 * and not thread-safe.
 */
final class UploadSnapshot {

  private static final Logger LOG = LoggerFactory.getLogger(UploadSnapshot.class);
  private static final String ID_ALGORITHM = "HmacSHA256";

  private final Config config;
  private final BackupUploadStore store;
  private final AgeRecipients.Verifiable keys;
  private final Mac idHash;
  private final Map<String, UploadReference> uploads = new HashMap<>();

  /** The uploads that need a copy, each with its damaged ones. */
  private final Map<UploadReference, List<Copy>> pending = new HashMap<>();

  /**
   * @param idKey a secret, so that ids reveal nothing about the content. With another one, all
   *     uploads are stored again.
   */
  UploadSnapshot(
      Config config, BackupUploadStore store, AgeRecipients.Verifiable keys, String idKey) {
    this.config = config;
    this.store = store;
    this.keys = keys;
    try {
      idHash = Mac.getInstance(ID_ALGORITHM);
      idHash.init(new SecretKeySpec(idKey.getBytes(UTF_8), ID_ALGORITHM));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Finds the uploads whose copy is missing or damaged. Downloads cost money, so a remote copy of
   * the right size is read only if it changed after the last backup, or if it is in the shard of
   * the day.
   */
  void compareWithStore(LocalDate today) throws IOException {
    addNewUploads();
    Instant lastWritten = store.lastWritten();
    for (int shard = 0; shard < BackupUploadStore.SHARDS; shard++) {
      boolean readsAll =
          !store.storage().isRemote() || shard == today.toEpochDay() % BackupUploadStore.SHARDS;
      Instant trustedBefore = readsAll ? Instant.MIN : lastWritten;
      Map<Long, List<Copy>> stored = store.copies(shard);
      for (UploadReference upload : uploads.values()) {
        List<Copy> copies = stored.getOrDefault(upload.id(), List.of());
        if (copies.stream().anyMatch(copy -> isUsable(copy, trustedBefore))) {
          pending.remove(upload);
        } else if (!copies.isEmpty()) {
          pending.put(upload, copies);
        }
      }
    }
    long damaged = pending.values().stream().filter(copies -> !copies.isEmpty()).count();
    if (damaged > 0) {
      LOG.warn(
          "Storing {} uploads again, because their copies in {} are damaged. Check that storage",
          damaged,
          store.storage());
    }
  }

  private boolean isUsable(Copy copy, Instant trustedBefore) {
    return copy.object().size() == copy.expected().size()
        && (copy.object().modifiedAt().isBefore(trustedBefore) || store.isIntact(copy));
  }

  /** The id depends on the content, so a damaged upload never replaces its good copy. */
  private void addNewUploads() throws IOException {
    UploadFiles.forEach(
        config,
        (path, file) -> {
          if (uploads.containsKey(path)) {
            return;
          }
          try {
            Fingerprint content = Fingerprint.of(file);
            long id =
                ByteBuffer.wrap(idHash.doFinal((content + " " + path).getBytes(UTF_8))).getLong();
            UploadReference upload = new UploadReference(id, content, path);
            uploads.put(path, upload);
            pending.put(upload, List.of());
          } catch (NoSuchFileException _) {
            LOG.debug("{} was deleted during the backup", file);
          }
        });
  }

  long[] ids() {
    return uploads.values().stream().mapToLong(UploadReference::id).toArray();
  }

  /**
   * Returns the local disk space that the missing copies need. Remote ones are staged one at a
   * time.
   */
  long requiredBytes() {
    LongStream sizes = pending.keySet().stream().mapToLong(upload -> upload.content().size());
    return store.storage().isRemote() ? sizes.max().orElse(0) : sizes.sum();
  }

  /**
   * Stores the missing copies, including those of uploads since the comparison, and adds the index
   * to the archive.
   */
  void addTo(TarArchiveOutputStream tar) throws IOException {
    addNewUploads();
    if (!pending.isEmpty()) {
      LOG.info("Copying {} uploads that the backups in {} lack", pending.size(), store.storage());
    }
    for (var upload : pending.entrySet()) {
      copy(upload.getKey(), upload.getValue());
    }
    pending.clear();
    long size = uploads.values().stream().mapToLong(upload -> upload.toLine().length).sum();
    BackupWriter.beginEntry(tar, BackupWriter.UPLOAD_INDEX, size);
    for (UploadReference upload : uploads.values()) {
      tar.write(upload.toLine());
    }
    tar.closeArchiveEntry();
  }

  private void copy(UploadReference upload, List<Copy> damaged) throws IOException {
    Path source = config.filesDir().orElseThrow().resolve(upload.path());
    Path tempFile = store.storage().createTempFile();
    try (OutputStream file = Files.newOutputStream(tempFile);
        OutputStream out = keys.recipients().encrypt(file)) {
      try {
        Files.copy(source, out);
      } catch (NoSuchFileException _) {
        uploads.remove(upload.path()); // deleted during the backup
        return;
      }
    }
    boolean isEncrypted = config.get(BackupSettings.GROUP).isEncrypted();
    try (InputStream in = Files.newInputStream(tempFile)) {
      if (!Fingerprint.of(isEncrypted ? keys.identities().decrypt(in) : in)
          .equals(upload.content())) {
        throw new IOException(
            "The copy of %s differs from the file. If this happens again, check both disks."
                .formatted(source));
      }
    }
    store.put(upload.id(), tempFile, isEncrypted, damaged);
  }
}
