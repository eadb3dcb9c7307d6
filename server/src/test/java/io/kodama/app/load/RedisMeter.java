package io.kodama.app.load;

import static org.awaitility.Awaitility.await;

import io.kodama.local.RedisServer;
import io.kodama.platform.redis.RedisCalls;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** A Redis that counts its work. Under Callgrind, it also counts its instructions. */
final class RedisMeter implements AutoCloseable {

  /**
   * @param commands including those of scripts
   * @param socketCalls reads and writes
   * @param instructions without the kernel's
   */
  record Work(double commands, double socketCalls, double bytes, double instructions) {

    static final Work NONE = new Work(0, 0, 0, 0);

    Work plus(Work other) {
      return new Work(
          commands + other.commands,
          socketCalls + other.socketCalls,
          bytes + other.bytes,
          instructions + other.instructions);
    }

    Work times(double factor) {
      return new Work(
          commands * factor, socketCalls * factor, bytes * factor, instructions * factor);
    }
  }

  private final RedisServer server;
  private final Path profile;
  private final boolean countsInstructions;
  private int dumps;

  RedisMeter(Path folder, boolean countsInstructions) {
    this.countsInstructions = countsInstructions;
    profile = folder.resolve("callgrind");
    server = RedisServer.temporary(folder);
    server.configure("hz 1\ndynamic-hz no");
    if (countsInstructions) {
      server.runUnder(
          List.of(
              "valgrind",
              "--tool=callgrind",
              "--dump-before=echoCommand",
              "--callgrind-out-file=" + profile));
    }
    server.start();
  }

  String url() {
    return server.uri().replace("//admin:", "//kodama:");
  }

  Work measure(Runnable action) {
    server.execute("CONFIG RESETSTAT", 3);
    takeInstructions();
    action.run();
    long instructions = takeInstructions();
    String stats = server.execute("INFO stats", 100_000);
    return new Work(
        RedisCalls.total(server),
        sum(stats, "total_(?:reads|writes)_processed:"),
        sum(stats, "total_net_(?:in|out)put_bytes:"),
        instructions);
  }

  /** Returns the instructions since the previous call. */
  private long takeInstructions() {
    if (!countsInstructions) {
      return 0;
    }
    server.execute("ECHO dump", 100);
    Path dump = Path.of(profile + "." + ++dumps);
    return await()
        .ignoreExceptions()
        .until(() -> sum(Files.readString(dump), "\ntotals: "), total -> total > 0);
  }

  private static long sum(String text, String label) {
    return Pattern.compile(label + "(\\d+)")
        .matcher(text)
        .results()
        .mapToLong(found -> Long.parseLong(found.group(1)))
        .sum();
  }

  @Override
  public void close() {
    server.kill();
  }
}
