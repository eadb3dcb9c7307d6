package io.kodama.bench.change;

import io.kodama.bench.wire.KeepAliveHttpClient;
import java.io.IOException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * Sends edits sequentially on one connection. Each edit waits for the response to the previous one.
 */
final class EditSender implements AutoCloseable {

  private record Edit(String path, long due) {}

  private final KeepAliveHttpClient http;
  private final Runnable onRejected;
  private final BlockingQueue<Edit> edits = new LinkedBlockingQueue<>();
  private final Thread thread = Thread.ofVirtual().name("hand").unstarted(this::sendLoop);

  /**
   * @param onRejected called for each edit that fails
   */
  EditSender(KeepAliveHttpClient http, Runnable onRejected) {
    this.http = http;
    this.onRejected = onRejected;
    thread.start();
  }

  /**
   * Queues an edit. The new content holds the scheduled time in nanoseconds, so that receivers can
   * compute the latency.
   */
  void edit(String path, long due) {
    edits.add(new Edit(path, due));
  }

  private void sendLoop() {
    try {
      while (true) {
        Edit edit = edits.take();
        if (!trySend(edit)) {
          onRejected.run();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean trySend(Edit edit) {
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
