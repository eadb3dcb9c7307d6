package io.kodama.bench.scenario;

import io.kodama.bench.scenario.UserGroupProtocol.Command;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Locale;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * The child process side of a {@link ChildProcessUserGroup}. Executes commands from its input in
 * order and writes the responses to its output.
 *
 * <p>End of input means that the parent has exited. This process then exits immediately, so that it
 * is never orphaned.
 */
public final class UserGroupHost {

  private final LocalUserGroup group;
  private final BufferedReader in;
  private final PrintStream out;
  private final Runnable onEndOfInput;
  private final BlockingQueue<String> commands = new LinkedBlockingQueue<>();

  /**
   * @param onEndOfInput called on a dedicated thread at end of input
   */
  public UserGroupHost(
      LocalUserGroup group, BufferedReader in, PrintStream out, Runnable onEndOfInput) {
    this.group = group;
    this.in = in;
    this.out = out;
    this.onEndOfInput = onEndOfInput;
  }

  /** Serves commands until interrupted. */
  public void serve() {
    Thread.ofPlatform().daemon().name("parent").start(this::readCommands);
    try {
      while (true) {
        respond(commands.take());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void readCommands() {
    try {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        commands.add(line);
      }
    } catch (IOException e) {
      // Treated as end of input.
    }
    onEndOfInput.run();
  }

  private void respond(String line) {
    try {
      writeLine(UserGroupProtocol.DONE + execute(Command.valueOf(line.toUpperCase(Locale.ROOT))));
    } catch (RuntimeException e) {
      writeLine(
          UserGroupProtocol.FAILED + String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
    }
  }

  private String execute(Command command) {
    return switch (command) {
      case POPULATE -> {
        group.populate();
        yield "";
      }
      case CONNECT ->
          String.valueOf(group.connect(now -> writeLine(UserGroupProtocol.CONNECTED + now)));
      case ONLINE -> String.valueOf(group.onlineCount());
      case TELL -> UserGroupProtocol.convertBroadcastResult(group.broadcast());
      case RECONCILE -> UserGroupProtocol.convertReconciliation(group.reconcile());
    };
  }

  private synchronized void writeLine(String line) {
    out.println(line);
    out.flush();
  }
}
