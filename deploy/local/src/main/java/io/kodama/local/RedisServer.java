package io.kodama.local;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A Redis server without persistence, because all its data can be rebuilt. It has the users of
 * {@code deploy/redis/start.sh}, which share one password because it listens on loopback only.
 */
public final class RedisServer extends ClusterComponent {

  static final String PASSWORD = "kodama";

  private final int port;
  private final @Nullable RedisGroup group;
  private String settings = "";
  private List<String> wrapper = List.of();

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
    return new RedisServer("redis", folder, SystemPrograms.freePort());
  }

  public int port() {
    return port;
  }

  /** Sets additional lines of {@code redis.conf} for its next start. */
  public void configure(String lines) {
    settings = lines + "\n";
  }

  /** Sets a program with options, such as a profiler, that runs Redis at its next start. */
  public void runUnder(List<String> command) {
    wrapper = List.copyOf(command);
  }

  /** Returns the URI for the admin user. */
  public String uri() {
    return "redis://admin:%s@127.0.0.1:%d".formatted(PASSWORD, port);
  }

  @Override
  List<String> command() throws IOException {
    Path configuration = SystemPrograms.extractResource("redis/redis.conf", folder());
    Files.writeString(configuration, settings, StandardOpenOption.APPEND);
    if (group != null) {
      // Sentinels record the replication source in this file.
      Files.writeString(configuration, group.replicationConfig(this), StandardOpenOption.APPEND);
    }
    Files.writeString(passwordFile(), PASSWORD);
    // start.sh runs the redis-server that is first on PATH.
    Path link = Files.createDirectories(folder().resolve("bin")).resolve("redis-server");
    Files.deleteIfExists(link);
    if (wrapper.isEmpty()) {
      Files.createSymbolicLink(link, program());
    } else {
      Files.writeString(
          link,
          "#!/bin/sh\nexec '%s' '%s' \"$@\"\n".formatted(String.join("' '", wrapper), program()));
      Files.setPosixFilePermissions(link, PosixFilePermissions.fromString("rwx------"));
    }
    return List.of(
        "/bin/sh",
        SystemPrograms.extractResource("redis/start.sh", folder()).toString(),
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
    return InstalledPrograms.path("redis");
  }

  private Path passwordFile() {
    return folder().resolve("password");
  }

  @Override
  Map<String, String> environment() {
    Map<String, String> environment = new HashMap<>();
    for (String user : List.of("", "REPLICA_", "MONITOR_", "ADMIN_")) {
      environment.put("KODAMA_REDIS_" + user + "PASSWORD_FILE", passwordFile().toString());
    }
    environment.put(
        "PATH",
        folder().resolve("bin") + ":" + System.getenv().getOrDefault("PATH", "/usr/bin:/bin"));
    // Redis 7.2 and newer do not start with a locale that is not installed.
    environment.put("LC_ALL", "C");
    return environment;
  }

  /** Deletes all keys. */
  public void flush() {
    String response = execute("FLUSHALL", 3);
    if (!response.equals("+OK")) {
      throw new LocalClusterException("Failed to flush Redis: " + response);
    }
  }

  /**
   * Runs a command as the admin user and returns up to {@code maxLength} characters of the
   * response.
   */
  public String execute(String command, int maxLength) {
    String auth = "AUTH admin " + PASSWORD + "\r\n";
    String authResponse = "+OK\r\n";
    // QUIT ends a reply that is shorter than expected.
    byte[] request = (auth + command + "\r\nQUIT\r\n").getBytes(StandardCharsets.US_ASCII);
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    String response =
        exchange(
            address, request, authResponse.length() + maxLength, SystemPrograms.COMMAND_TIMEOUT);
    return response.startsWith(authResponse) ? response.substring(authResponse.length()) : response;
  }

  @Override
  public boolean isReady() {
    return exchange(port, "PING\r\n".getBytes(StandardCharsets.US_ASCII), 5).equals("+PONG");
  }
}
