package io.kodama.bench.change;

import io.kodama.bench.wire.KeptHttp;
import java.io.IOException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * Sends edits sequentially on one connection. Each edit waits for the response to the previous one.
 */
final class Hand implements AutoCloseable {

  private record Edit(String path, long due) {}

  private final KeptHttp http;
  private final Runnable refused;
  private final BlockingQueue<Edit> edits = new LinkedBlockingQueue<>();
  private final Thread thread = Thread.ofVirtual().name("hand").unstarted(this::work);

  /**
   * @param refused called for each edit that fails
   */
  Hand(KeptHttp http, Runnable refused) {
    this.http = http;
    this.refused = refused;
    thread.start();
  }

  /**
   * Queues an edit. The new content holds the scheduled time in nanoseconds, so that receivers can
   * compute the latency.
   */
  void edit(String path, long due) {
    edits.add(new Edit(path, due));
  }

  private void work() {
    try {
      while (true) {
        Edit edit = edits.take();
        if (!isDone(edit)) {
          refused.run();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean isDone(Edit edit) {
    try {
      return http.patch(edit.path(), "{\"content\":\"due " + edit.due() + "\"}") == 200;
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public void close() throws IOException {
    thread.interrupt();
    http.close();
  }
}
