package io.kodama.platform.blob;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Serializes disk syncs. Otherwise a hundred concurrent files would fill the disk's queue and delay
 * the database's next commit, and therefore a message. Thread-safe and blocking.
 *
 * <p>A single thread performs the syncs and exits when idle. It does not wait for callers to wake
 * up, which on a busy machine takes longer than the write itself.
 */
public final class DiskSyncQueue {

  private static final long IDLE_SECONDS = 5;

  /** Writes data to the disk and returns when it is durable. */
  @FunctionalInterface
  interface Sync {
    void run() throws IOException;
  }

  private final ThreadPoolExecutor executor =
      new ThreadPoolExecutor(
          1,
          1,
          IDLE_SECONDS,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          Thread.ofPlatform().name("disk").daemon().factory());

  public DiskSyncQueue() {
    executor.allowCoreThreadTimeOut(true);
  }

  void runSerially(Sync sync) throws IOException {
    try {
      CompletableFuture.runAsync(() -> run(sync), executor).join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof UncheckedIOException failure) {
        throw failure.getCause();
      }
      throw e;
    }
  }

  private static void run(Sync sync) {
    try {
      sync.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Syncs a file, including its size, so that it survives a power loss.
   *
   * @param mode {@code WRITE} for a file; {@code READ} for a folder, whose entries are synced in
   *     the same way
   */
  public void sync(Path path, StandardOpenOption mode) throws IOException {
    try (FileChannel channel = FileChannel.open(path, mode)) {
      runSerially(() -> channel.force(true));
    }
  }
}
