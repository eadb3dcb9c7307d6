package io.kodama.local;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;

/**
 * One of the Sentinels that watch a Redis and its replica, agree when the one in use is lost, and
 * tell clients which one to use. One that starts again learns it from the others.
 */
public final class SentinelServer extends Part {

  /** What the Sentinels call the Redis that is in use. */
  static final String MASTER = "kodama";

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
   * kodama}, who may only look up the master.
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
                .formatted(port, folder(), group.inUse().port(), RedisServer.PASSWORD)
            + authentication());
    return List.of(RedisServer.program().toString(), configuration.toString(), "--sentinel");
  }

  /** It learns of replicas and of its colleagues within ten seconds. */
  @Override
  Duration startTimeout() {
    return Duration.ofSeconds(60);
  }

  /** The port of the Redis in use; nothing when it does not say. */
  OptionalInt master() {
    // An array of two texts, each after its length: address and port.
    List<String> answer = ask("SENTINEL GET-MASTER-ADDR-BY-NAME " + MASTER, 64).lines().toList();
    return answer.size() < 5
        ? OptionalInt.empty()
        : OptionalInt.of(Integer.parseInt(answer.get(4)));
  }

  /**
   * Whether it could replace a Redis that is lost: enough Sentinels agree, and there is another.
   */
  @Override
  public boolean ready() {
    return ask("SENTINEL CKQUORUM " + MASTER, 3).equals("+OK")
        && ask("SENTINEL REPLICAS " + MASTER, 2).matches("\\*[1-9]");
  }

  private String ask(String command, int atMost) {
    String signIn = password.isEmpty() ? "" : "AUTH " + password + "\r\n";
    String welcome = password.isEmpty() ? "" : "+OK\r\n";
    // It closes the connection after QUIT, which ends an answer of unknown length.
    byte[] request = (signIn + command + "\r\nQUIT\r\n").getBytes(StandardCharsets.US_ASCII);
    String answer = exchange(port, request, welcome.length() + atMost);
    return answer.startsWith(welcome) ? answer.substring(welcome.length()) : answer;
  }
}
