package io.kodama.app.backup;

import io.kodama.feature.attachments.BlobStores;
import io.kodama.feature.attachments.FileStore;
import io.kodama.feature.attachments.FileStore.StoredFile;
import io.kodama.platform.blob.BlobStore;
import io.kodama.platform.blob.s3.S3Settings;
import io.kodama.platform.config.Config;
import io.kodama.platform.runtime.StartupException;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds uploads that the database refers to but {@code files.dir}, and so a backup, lacks. */
final class MissingUploads {

  private static final Logger LOG = LoggerFactory.getLogger(MissingUploads.class);
  private static final int BATCH_SIZE = 1_000;

  private MissingUploads() {}

  /** Returns their number and logs it. Returns 0 if the server uses S3, which is not backed up. */
  static long count(Config config, FileStore store) throws IOException, StartupException {
    if (config.filesDir().isEmpty() || config.get(S3Settings.GROUP).isPresent()) {
      return 0;
    }
    BlobStore folder = BlobStores.openFolder(config.filesDir().get());
    long missing = 0;
    List<StoredFile> page = store.listAll(0, BATCH_SIZE);
    while (!page.isEmpty()) {
      for (StoredFile stored : page) {
        if (folder
            .find(stored.file().fileId())
            .filter(blob -> blob.size() >= stored.file().size())
            .isEmpty()) {
          missing++;
        }
      }
      page = store.listAll(page.getLast().file().fileId().value(), BATCH_SIZE);
    }
    if (missing > 0) {
      LOG.warn(
          "The backup lacks {} uploaded files that are missing or truncated in {}. Mount its disk, or copy the files from an earlier backup",
          missing,
          config.filesDir().get());
    }
    return missing;
  }
}
