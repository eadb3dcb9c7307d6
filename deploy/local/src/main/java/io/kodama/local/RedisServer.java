package io.kodama.local;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A Redis server without persistence, because all its data can be rebuilt. It has the users of
 * {@code deploy/redis/start.sh}, which share one password because it listens on loopback only.
 */
public final class RedisServer extends Part {

  static final String PASSWORD = "kodama";

  private final int port;
  private final @Nullable RedisGroup group;
  private String settings = "";

  public RedisServer(String name, Path folder, int port) {
    this(name, folder, port, null);
  }

  /** Creates a member of a replication group. */
  RedisServer(String name, Path folder, int port, @Nullable RedisGroup group) {
    super(name, "redis", folder);
    this.port = port;
    this.group = group;
  }

  /** Returns a server on a free port in a temporary directory. Does not start it. */
  public static RedisServer temporary(Path folder) {
    return new RedisServer("redis", folder, Programs.freePort());
  }

  public int port() {
    return port;
  }

  /** Sets additional lines of {@code redis.conf} for its next start. */
  public void configure(String lines) {
    settings = lines + "\n";
  }

  /** Returns the URI for the admin user. */
  public String uri() {
    return "redis://admin:%s@127.0.0.1:%d".formatted(PASSWORD, port);
  }

  @Override
  List<String> command() throws IOException {
    Path configuration = Programs.resource("redis/redis.conf", folder());
    Files.writeString(configuration, settings, StandardOpenOption.APPEND);
    if (group != null) {
      // Sentinels record the replication source in this file.
      Files.writeString(configuration, group.replication(this), StandardOpenOption.APPEND);
    }
    Files.writeString(password(), PASSWORD);
    // start.sh runs the redis-server that is first on PATH.
    Path link = Files.createDirectories(folder().resolve("bin")).resolve("redis-server");
    Files.deleteIfExists(link);
    Files.createSymbolicLink(link, program());
    return List.of(
        "/bin/sh",
        Programs.resource("redis/start.sh", folder()).toString(),
        configuration.toString(),
        "--bind",
        "127.0.0.1",
        "--port",
        String.valueOf(port),
        "--dir",
        folder().toString());
  }

  /** Returns {@code $REDIS_SERVER}, or else {@code redis-server} on the path. */
  static Path program() {
    return Programs.find(Programs.variable("REDIS_SERVER").orElse("redis-server"));
  }

  private Path password() {
    return folder().resolve("password");
  }

  @Override
  Map<String, String> environment() {
    Map<String, String> environment = new HashMap<>();
    for (String user : List.of("", "REPLICA_", "MONITOR_", "ADMIN_")) {
      environment.put("KODAMA_REDIS_" + user + "PASSWORD_FILE", password().toString());
    }
    environment.put(
        "PATH", folder().resolve("bin") + ":" + Programs.variable("PATH").orElse("/usr/bin:/bin"));
    // Redis 7.2 and newer do not start with a locale that is not installed.
    environment.put("LC_ALL", "C");
    return environment;
  }

  /** Deletes all keys. */
  public void flush() {
    String answer = ask("FLUSHALL", 3);
    if (!answer.equals("+OK")) {
      throw new LocalFailure("Redis could not be emptied: " + answer);
    }
  }

  /**
   * Runs a command as the admin user and returns up to {@code atMost} characters of the response.
   */
  public String ask(String command, int atMost) {
    String signIn = "AUTH admin " + PASSWORD + "\r\n";
    String welcome = "+OK\r\n";
    // QUIT ends a reply that is shorter than expected.
    byte[] request = (signIn + command + "\r\nQUIT\r\n").getBytes(StandardCharsets.US_ASCII);
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    String answer = exchange(address, request, welcome.length() + atMost, Programs.COMMAND_TIMEOUT);
    return answer.startsWith(welcome) ? answer.substring(welcome.length()) : answer;
  }

  @Override
  public boolean ready() {
    return exchange(port, "PING\r\n".getBytes(StandardCharsets.US_ASCII), 5).equals("+PONG");
  }
}
