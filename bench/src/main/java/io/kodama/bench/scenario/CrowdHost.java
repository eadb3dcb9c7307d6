package io.kodama.bench.scenario;

import io.kodama.bench.scenario.CrowdLines.Call;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Locale;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * The child process side of a {@link ProcessCrowd}. Executes commands from its input in order and
 * writes the responses to its output.
 *
 * <p>End of input means that the parent has exited. This process then exits immediately, so that it
 * is never orphaned.
 */
public final class CrowdHost {

  private final LocalCrowd crowd;
  private final BufferedReader in;
  private final PrintStream out;
  private final Runnable end;
  private final BlockingQueue<String> calls = new LinkedBlockingQueue<>();

  /**
   * @param end called on a dedicated thread at end of input
   */
  public CrowdHost(LocalCrowd crowd, BufferedReader in, PrintStream out, Runnable end) {
    this.crowd = crowd;
    this.in = in;
    this.out = out;
    this.end = end;
  }

  /** Serves commands until interrupted. */
  public void serve() {
    Thread.ofPlatform().daemon().name("parent").start(this::listen);
    try {
      while (true) {
        answer(calls.take());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void listen() {
    try {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        calls.add(line);
      }
    } catch (IOException e) {
      // Treated as end of input.
    }
    end.run();
  }

  private void answer(String line) {
    try {
      say(CrowdLines.DONE + result(Call.valueOf(line.toUpperCase(Locale.ROOT))));
    } catch (RuntimeException e) {
      say(CrowdLines.FAILED + String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
    }
  }

  private String result(Call call) {
    return switch (call) {
      case POPULATE -> {
        crowd.populate();
        yield "";
      }
      case CONNECT -> String.valueOf(crowd.connect(now -> say(CrowdLines.CONNECTED + now)));
      case ONLINE -> String.valueOf(crowd.online());
      case TELL -> CrowdLines.told(crowd.tell());
      case RECONCILE -> CrowdLines.account(crowd.reconcile());
    };
  }

  private synchronized void say(String line) {
    out.println(line);
    out.flush();
  }
}
