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
 * Has the disk write one file at a time. What a hundred files bring at once would otherwise stand
 * in its queue together, and the database's next commit, that is a message, behind all of them. Any
 * thread; blocks.
 *
 * <p>One thread asks the disk, and goes when nothing is asked for a while. It does not wait for
 * those who wait for it: on a busy machine each of them needs longer to wake than the disk to
 * write.
 */
public final class SyncTurns {

  private static final long IDLE_SECONDS = 5;

  /** What brings something to the disk, and returns when it is there. */
  @FunctionalInterface
  interface Sync {
    void run() throws IOException;
  }

  private final ThreadPoolExecutor disk =
      new ThreadPoolExecutor(
          1,
          1,
          IDLE_SECONDS,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          Thread.ofPlatform().name("disk").daemon().factory());

  public SyncTurns() {
    disk.allowCoreThreadTimeOut(true);
  }

  void take(Sync sync) throws IOException {
    try {
      CompletableFuture.runAsync(() -> run(sync), disk).join();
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
   * When this returns, the file survives a loss of power, with its size.
   *
   * @param mode to write for a file, to read for a folder, which is synced like a file: it lists
   *     what is in it
   */
  public void sync(Path path, StandardOpenOption mode) throws IOException {
    try (FileChannel channel = FileChannel.open(path, mode)) {
      take(() -> channel.force(true));
    }
  }
}
