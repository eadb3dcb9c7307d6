package io.kodama.app.backup;

import io.kodama.app.backup.BackupUploadStore.Copy;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Restores the uploads of a deduplicated archive from the {@link BackupUploadStore}. Blocks. */
record UploadRestorer(BackupUploadStore store, AgeIdentities identities, Path folder) {

  /**
   * Returns the uploads that have no intact copy. Other failures, such as a full disk, are thrown.
   */
  List<UploadReference> restore(List<UploadReference> uploads) throws IOException {
    List<UploadReference> missing = new ArrayList<>();
    for (var shard :
        uploads.stream()
            .collect(Collectors.groupingBy(upload -> BackupUploadStore.shardOf(upload.id())))
            .entrySet()) {
      Map<Long, List<Copy>> copies = store.copies(shard.getKey());
      for (UploadReference upload : shard.getValue()) {
        if (!restore(upload, copies.getOrDefault(upload.id(), List.of()))) {
          missing.add(upload);
        }
      }
    }
    return missing;
  }

  private boolean restore(UploadReference upload, List<Copy> copies) throws IOException {
    Path target = BackupRestorer.resolveInside(folder, upload.path());
    Files.createDirectories(target.resolveSibling(""));
    for (Copy copy : copies) {
      try (InputStream in = store.storage().open(copy.object());
          OutputStream out = Files.newOutputStream(BackupWriter.createPrivateFile(target))) {
        if (extract(copy, in, out).filter(upload.content()::equals).isPresent()) {
          return true;
        }
      }
      Files.delete(target);
    }
    return false;
  }

  private Optional<Fingerprint> extract(Copy copy, InputStream in, OutputStream out)
      throws IOException {
    try {
      return Optional.of(Fingerprint.copy(copy.isEncrypted() ? identities.decrypt(in) : in, out));
    } catch (IOException e) {
      if (store.isIntact(copy)) {
        throw e;
      }
      return Optional.empty();
    }
  }
}
