package io.kodama.platform.config;

import static io.kodama.platform.config.SettingType.duration;
import static io.kodama.platform.config.SettingType.flag;
import static io.kodama.platform.config.SettingType.matching;
import static io.kodama.platform.config.SettingType.optional;
import static io.kodama.platform.config.SettingType.path;
import static io.kodama.platform.config.SettingType.stringList;
import static io.kodama.platform.config.SettingType.text;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Settings for an external message store, for clusters that outgrow PostgreSQL. */
final class CassandraSettings {

  static final SettingsSection SECTION = new SettingsSection();

  private static final String DATACENTER_NAME = "[A-Za-z0-9_.-]{1,48}";

  static final Setting<List<String>> NODES =
      SECTION.add(
          "cassandra.nodes",
          "",
          nodes(),
          "Some nodes of a Cassandra 4.1 or newer, or a ScyllaDB, that keeps the"
              + " messages: host:port, separated by commas. Without one PostgreSQL keeps everything.");
  static final Setting<Optional<String>> DATACENTER =
      SECTION.add(
          "cassandra.datacenter",
          "",
          optional(matching(DATACENTER_NAME, "the name of a data centre")),
          "The data centre that this process uses; without it, that of the nodes named.");
  static final Setting<String> KEYSPACE =
      SECTION.add(
          "cassandra.keyspace",
          "kodama",
          matching("[a-z][a-z0-9_]{0,47}", "1 to 48 of a-z 0-9 _"),
          "Where the messages lie there. It is made if it is not there and the user may.");
  static final Setting<String> USER =
      SECTION.add("cassandra.user", "kodama", text(), "Its user, when there is a password.");
  static final Setting<String> PASSWORD = SECTION.secret("cassandra.password", "", "Its password.");
  static final Setting<Boolean> TLS =
      SECTION.add(
          "cassandra.tls",
          "false",
          flag(),
          "Whether connections are encrypted. Each node's certificate must contain its name from"
              + " cassandra.nodes or, for a node known by IP address, that address or its reverse DNS name.");
  static final Setting<String> TLS_AUTHORITY =
      SECTION.add(
          CassandraConfig.TLS_AUTHORITY_KEY,
          "",
          authority(),
          "Who vouches for the nodes' certificates, in PEM, or the path of such a file; without it,"
              + " those whom Java knows.");
  static final Setting<Map<String, Integer>> REPLICATION =
      SECTION.add(
          "cassandra.replication",
          "",
          replicationFactors(),
          "How many copies each data centre keeps, for a keyspace that is made; without it, 3 in the"
              + " one that is used, or 1 where there is one node.");
  static final Setting<Boolean> TAKES_NEW =
      SECTION.add(
          "cassandra.takes-new",
          "true",
          flag(),
          "With false new messages stay in PostgreSQL and those in Cassandra are only read, so that"
              + " `kodama history move` can bring them back.");
  static final Setting<Duration> MOVE_AFTER =
      SECTION.add(
          "cassandra.move-after",
          "1m",
          duration("1s", "30d"),
          "How long a message stays in PostgreSQL that was changed or answered, or is more than its"
              + " text. Then it moves to Cassandra, until something happens to it again.");
  static final Setting<Duration> TIMEOUT =
      SECTION.add(
          "cassandra.timeout",
          "10s",
          duration("1s", "5m"),
          "Longest wait for an answer, with all that is tried again, after which the caller hears 503"
              + " or the worker tries again.");

  private CassandraSettings() {}

  /** Nodes without a port get the default port. */
  private static SettingType<List<String>> nodes() {
    Pattern pattern = Pattern.compile("[A-Za-z0-9._-]+(:[0-9]{1,5})?");
    return new SettingType<>(
        "a list of host:port",
        text -> {
          List<String> nodes = stringList().parser().apply(text);
          if (!nodes.stream().allMatch(node -> pattern.matcher(node).matches())) {
            throw new IllegalArgumentException();
          }
          return nodes.stream().map(node -> node.contains(":") ? node : node + ":9042").toList();
        });
  }

  private static SettingType<String> authority() {
    return new SettingType<>(
        "a path, or PEM",
        text -> text.contains("-----BEGIN ") ? text : path().parser().apply(text).toString());
  }

  private static SettingType<Map<String, Integer>> replicationFactors() {
    Pattern pattern = Pattern.compile(DATACENTER_NAME + ":[1-9]");
    return new SettingType<>(
        "a list such as europe:3, asia:3",
        text -> {
          Map<String, Integer> factors = new TreeMap<>();
          for (String part : stringList().parser().apply(text)) {
            if (!pattern.matcher(part).matches()) {
              throw new IllegalArgumentException();
            }
            int colon = part.indexOf(':');
            factors.put(part.substring(0, colon), Integer.valueOf(part.substring(colon + 1)));
          }
          return factors;
        });
  }

  static Optional<CassandraConfig> read(SettingValues v) {
    if (!v.get(TLS) && !v.get(TLS_AUTHORITY).isEmpty()) {
      v.reject("cassandra.tls-authority: it is of no use without cassandra.tls: true");
    }
    return v.get(NODES).isEmpty()
        ? Optional.empty()
        : Optional.of(
            new CassandraConfig(
                v.get(NODES),
                v.get(DATACENTER),
                v.get(KEYSPACE),
                v.get(USER),
                v.get(PASSWORD),
                v.get(TLS),
                v.get(TLS_AUTHORITY),
                v.get(REPLICATION),
                v.get(TAKES_NEW),
                v.get(MOVE_AFTER),
                v.get(TIMEOUT)));
  }
}
