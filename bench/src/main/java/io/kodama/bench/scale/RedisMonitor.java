package io.kodama.bench.scale;

import io.kodama.local.RedisServer;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Counts the commands of each Redis client. It slows Redis down, so use it between measurements.
 */
final class RedisMonitor {
  private static final Pattern CLIENT = Pattern.compile("\\+[\\d.]+ \\[\\d+ (?:lua|\\S+:(\\d+))]");
  private static final int TIMEOUT_MILLIS = 60_000;

  private RedisMonitor() {}

  /** Returns the commands during a task, by the port of their client. */
  static Map<Integer, Integer> commandsDuring(RedisServer redis, Runnable task) {
    URI uri = URI.create(redis.uri());
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), redis.port())) {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      OutputStream out = socket.getOutputStream();
      out.write(
          ("AUTH " + uri.getUserInfo().replace(':', ' ') + "\r\nMONITOR\r\n")
              .getBytes(StandardCharsets.UTF_8));
      task.run();
      out.write("QUIT\r\n".getBytes(StandardCharsets.UTF_8));
      return count(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException("Failed to monitor Redis", e);
    }
  }

  /** The commands of a script follow its call, and count for the caller. */
  static Map<Integer, Integer> count(String output) {
    Map<Integer, Integer> commands = new HashMap<>();
    int port = 0;
    for (String line : output.lines().toList()) {
      Matcher client = CLIENT.matcher(line);
      if (client.lookingAt()) {
        if (client.group(1) != null) {
          port = Integer.parseInt(client.group(1));
        }
        commands.merge(port, 1, Integer::sum);
      }
    }
    return commands;
  }
}
