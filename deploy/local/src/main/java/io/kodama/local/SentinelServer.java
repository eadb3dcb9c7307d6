package io.kodama.local;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;

/**
 * A Redis Sentinel, which monitors the primary, takes part in failover and reports the current
 * primary to clients. After a restart, it learns the primary from the other Sentinels.
 */
public final class SentinelServer extends ClusterComponent {

  /** The master name under which the Sentinels monitor the primary. */
  static final String MASTER_NAME = "kodama";

  private final int port;
  private final RedisGroup group;
  private String password = "";

  SentinelServer(String name, Path folder, int port, RedisGroup group) {
    super(name, "sentinel", folder);
    this.port = port;
    this.group = group;
  }

  public int port() {
    return port;
  }

  /**
   * From its next start, requires the password for the default user and for the ACL user {@code
   * kodama}, which may only look up the master.
   */
  void requirePassword(String password) {
    this.password = password;
  }

  private String authentication() {
    return password.isEmpty()
        ? ""
        : "requirepass %s%nuser kodama on >%s +sentinel|get-master-addr-by-name%n"
            .formatted(password, password);
  }

  @Override
  List<String> command() throws IOException {
    Path configuration = folder().resolve("sentinel.conf");
    Files.writeString(
        configuration,
        """
        bind 127.0.0.1
        port %d
        dir "%s"
        sentinel monitor kodama 127.0.0.1 %d 2
        sentinel auth-user kodama replica
        sentinel auth-pass kodama %s
        sentinel down-after-milliseconds kodama 3000
        sentinel failover-timeout kodama 10000
        """
                .formatted(port, folder(), group.primary().port(), RedisServer.PASSWORD)
            + authentication());
    return List.of(RedisServer.program().toString(), configuration.toString(), "--sentinel");
  }

  /** Discovering the replicas and other Sentinels takes up to ten seconds. */
  @Override
  Duration startTimeout() {
    return Duration.ofSeconds(60);
  }

  /** Returns the port of the current primary, or empty if the Sentinel does not report one. */
  OptionalInt primaryPort() {
    // The response is an array of two bulk strings: address and port.
    List<String> response =
        execute("SENTINEL GET-MASTER-ADDR-BY-NAME " + MASTER_NAME, 64).lines().toList();
    return response.size() < 5
        ? OptionalInt.empty()
        : OptionalInt.of(Integer.parseInt(response.get(4)));
  }

  /** Returns whether failover is possible: there is a quorum and a replica. */
  @Override
  public boolean isReady() {
    return execute("SENTINEL CKQUORUM " + MASTER_NAME, 3).equals("+OK")
        && execute("SENTINEL REPLICAS " + MASTER_NAME, 2).matches("\\*[1-9]");
  }

  private String execute(String command, int maxLength) {
    String auth = password.isEmpty() ? "" : "AUTH " + password + "\r\n";
    String authResponse = password.isEmpty() ? "" : "+OK\r\n";
    // QUIT closes the connection, which ends a response of unknown length.
    byte[] request = (auth + command + "\r\nQUIT\r\n").getBytes(StandardCharsets.US_ASCII);
    String response = exchange(port, request, authResponse.length() + maxLength);
    return response.startsWith(authResponse) ? response.substring(authResponse.length()) : response;
  }
}
