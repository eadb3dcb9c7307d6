package io.kodama.feature.attachments;

import io.kodama.model.Attachment;
import io.kodama.model.FileId;
import io.kodama.platform.blob.FileVault;
import io.kodama.platform.runtime.PeriodicTask;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the blobs of unreferenced files, and files that were not attached to a message in time.
 * Several instances can run concurrently, because deletion is idempotent.
 */
public final class Remover implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Remover.class);
  private static final Duration PERIOD = Duration.ofSeconds(5);

  /**
   * Longer than the window for attaching a file, because a message can wait for a worker after its
   * ack.
   */
  private static final Duration WAITING = Attachment.MAX_UNATTACHED_AGE.multipliedBy(2);

  private static final int AT_ONCE = 500;

  private final FileVault vault;
  private final FileStore store;
  private final InstantSource clock;
  private final Duration ttl;
  private final PeriodicTask task = new PeriodicTask("file-remover", PERIOD, this::removeAll);

  /**
   * @param ttl how long unreferenced blobs are kept for backups
   */
  public Remover(FileVault vault, FileStore store, InstantSource clock, Duration ttl) {
    this.ttl = ttl;
    this.vault = vault;
    this.store = store;
    this.clock = clock;
  }

  public void start() {
    task.startLater();
  }

  /** Deletes everything that is currently due. */
  public void removeAll() {
    while (store.dropWaiting(clock.instant().minus(WAITING), AT_ONCE) == AT_ONCE) {
      LOG.debug("more files wait for a message that never came");
    }
    List<FileId> removed = store.removed(ttl, AT_ONCE);
    while (!removed.isEmpty()) {
      List<FileId> gone = remove(removed);
      store.forgetRemoved(gone);
      removed = gone.size() == AT_ONCE ? store.removed(ttl, AT_ONCE) : List.of();
    }
  }

  private List<FileId> remove(List<FileId> files) {
    List<FileId> gone = new ArrayList<>(files.size());
    for (FileId file : files) {
      try {
        vault.remove(file);
        gone.add(file);
      } catch (IOException e) {
        task.failed(new IOException("cannot remove file " + file, e));
      }
    }
    return gone;
  }

  @Override
  public void close() {
    task.close();
  }
}
