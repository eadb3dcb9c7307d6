package io.kodama.core.store;

import static io.kodama.platform.config.SettingType.duration;
import static io.kodama.platform.config.SettingType.flag;
import static io.kodama.platform.config.SettingType.matching;
import static io.kodama.platform.config.SettingType.optional;
import static io.kodama.platform.config.SettingType.path;
import static io.kodama.platform.config.SettingType.stringList;
import static io.kodama.platform.config.SettingType.text;

import io.kodama.platform.config.Composition;
import io.kodama.platform.config.ProcessSettings;
import io.kodama.platform.config.Setting;
import io.kodama.platform.config.SettingType;
import io.kodama.platform.config.SettingValues;
import io.kodama.platform.config.SettingsGroup;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Settings for an external message store, for clusters that outgrow PostgreSQL. */
public final class CassandraSettings {

  /** Empty if PostgreSQL stores all messages. */
  public static final SettingsGroup<Optional<CassandraConfig>> GROUP =
      new SettingsGroup<>(CassandraSettings::read);

  private static final String DATACENTER_NAME = "[A-Za-z0-9_.-]{1,48}";

  private static final Setting<List<String>> NODES =
      GROUP.clusterOnly(
          GROUP.add(
              "cassandra.nodes",
              "",
              nodes(),
              "Some nodes of a Cassandra 4.1 or newer, or a ScyllaDB, that keeps the"
                  + " messages: host:port, separated by commas. Without one PostgreSQL keeps everything."));
  private static final Setting<Optional<String>> DATACENTER =
      GROUP.add(
          "cassandra.datacenter",
          "",
          optional(matching(DATACENTER_NAME, "the name of a data centre")),
          "The data centre that this process uses; without it, that of the nodes named.");
  private static final Setting<String> KEYSPACE =
      GROUP.add(
          "cassandra.keyspace",
          "kodama",
          matching("[a-z][a-z0-9_]{0,47}", "1 to 48 of a-z 0-9 _"),
          "Where the messages lie there. It is made if it is not there and the user may.");
  private static final Setting<String> USER =
      GROUP.add("cassandra.user", "kodama", text(), "Its user, when there is a password.");
  private static final Setting<String> PASSWORD =
      GROUP.secret("cassandra.password", "", "Its password.");
  private static final Setting<Boolean> TLS =
      GROUP.add(
          "cassandra.tls",
          "false",
          flag(),
          "Whether connections are encrypted. Each node's certificate must contain its name from"
              + " cassandra.nodes or, for a node known by IP address, that address or its reverse DNS name.");
  private static final Setting<String> TLS_AUTHORITY =
      GROUP.add(
          CassandraConfig.TLS_AUTHORITY_KEY,
          "",
          authority(),
          "Who vouches for the nodes' certificates, in PEM, or the path of such a file; without it,"
              + " those whom Java knows.");
  private static final Setting<Map<String, Integer>> REPLICATION =
      GROUP.add(
          "cassandra.replication",
          "",
          replicationFactors(),
          "How many copies each data centre keeps, for a keyspace that is made; without it, 3 in the"
              + " one that is used, or 1 where there is one node.");
  private static final Setting<Boolean> TAKES_NEW =
      GROUP.add(
          "cassandra.takes-new",
          "true",
          flag(),
          "With false new messages stay in PostgreSQL and those in Cassandra are only read, so that"
              + " `kodama history move` can bring them back.");
  private static final Setting<Duration> MOVE_AFTER =
      GROUP.add(
          "cassandra.move-after",
          "1m",
          duration("1s", "30d"),
          "How long a message stays in PostgreSQL that was changed or answered, or is more than its"
              + " text. Then it moves to Cassandra, until something happens to it again.");
  private static final Setting<Duration> TIMEOUT =
      GROUP.add(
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

  private static Optional<CassandraConfig> read(SettingValues v) {
    if (v.get(ProcessSettings.COMPOSITION) != Composition.CLUSTER) {
      return Optional.empty();
    }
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
