package io.kodama.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A PostgreSQL primary with streaming standbys that can be promoted. A commit is acknowledged once
 * any one standby has flushed it, so acknowledged data survives the loss of the primary, and losing
 * one standby does not block writes.
 *
 * <p>A file names the current primary, and no other server starts as one. A replaced primary
 * restarts as a copy of its successor. This fencing prevents split brain.
 */
public final class PostgresGroup implements AutoCloseable {

  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(15);
  private static final Duration PROMOTION_TIMEOUT = Duration.ofSeconds(60);

  private final Path primaryFile;
  private final List<PostgresServer> members = new ArrayList<>();

  /**
   * Creates the members {@code postgres-1} and so on. The first is the initial primary.
   *
   * @param ports one port per member
   */
  PostgresGroup(Path folder, List<Integer> ports) {
    this.primaryFile = folder.resolve("postgres-primary");
    ports.forEach(port -> addMember(folder, port));
  }

  /** Returns a primary and two standbys on free ports. Does not start them. */
  public static PostgresGroup temporary(Path folder) {
    return new PostgresGroup(
        folder,
        List.of(SystemPrograms.freePort(), SystemPrograms.freePort(), SystemPrograms.freePort()));
  }

  /** Starts all members. */
  public void start() {
    members.forEach(ClusterComponent::start);
  }

  @Override
  public void close() {
    members.reversed().forEach(ClusterComponent::close);
  }

  private void addMember(Path folder, int port) {
    String name = "postgres-" + (members.size() + 1);
    members.add(new PostgresServer(name, folder.resolve(name), port, this));
  }

  public List<PostgresServer> members() {
    return List.copyOf(members);
  }

  /** Returns the current primary, whether or not it is running. */
  public PostgresServer primary() {
    try {
      String name = Files.exists(primaryFile) ? Files.readString(primaryFile).strip() : "";
      return members.stream()
          .filter(member -> member.name().equals(name))
          .findFirst()
          .orElseGet(this::initialPrimary);
    } catch (IOException e) {
      throw new LocalClusterException(
          "Failed to read the name of the PostgreSQL primary from " + primaryFile, e);
    }
  }

  /** Returns the first member, unless another was promoted and the record of that is lost. */
  private PostgresServer initialPrimary() {
    List<String> candidates =
        members.stream()
            .filter(member -> member.hasData() && !member.isStandby())
            .map(ClusterComponent::name)
            .toList();
    if (!candidates.stream().allMatch(members.getFirst().name()::equals)) {
      throw new LocalClusterException(
          "%s is missing or damaged. Write the name of the latest primary to it: %s."
              .formatted(primaryFile, String.join(" or ", candidates)));
    }
    return members.getFirst();
  }

  /** Rejects an empty primary while another member has the data. */
  void requireNoData(PostgresServer primary) {
    if (members.stream().anyMatch(PostgresServer::hasData)) {
      throw new LocalClusterException(
          "The primary's database %s is missing. Copy it back, or start the standbys and promote one."
              .formatted(primary.dataDirectory()));
    }
  }

  public PostgresServer member(String name) {
    return members.stream()
        .filter(member -> member.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new LocalClusterException("Unknown PostgreSQL server: " + name));
  }

  /**
   * Promotes the most up-to-date standby. All standbys must be reachable, because a commit may
   * exist on only one of them.
   *
   * @return the new primary
   */
  public PostgresServer promote() {
    PostgresServer old = primary();
    List<PostgresServer> standbys = members.stream().filter(member -> member != old).toList();
    List<String> unreachable =
        standbys.stream()
            .filter(member -> !member.acceptsConnections(RESPONSE_TIMEOUT))
            .map(ClusterComponent::name)
            .toList();
    if (!unreachable.isEmpty()) {
      throw new LocalClusterException(
          "%s may have commits that the other standbys lack. Start it, or specify the standby to promote if it is permanently lost."
              .formatted(String.join(", ", unreachable)));
    }
    old.stop();
    PostgresServer mostUpToDate = standbys.getFirst();
    for (PostgresServer standby : standbys) {
      if (standby.receivedLsn() > mostUpToDate.receivedLsn()) {
        mostUpToDate = standby;
      }
    }
    return promote(mostUpToDate);
  }

  /** Promotes the given standby, even if others are more up to date. */
  public PostgresServer promote(PostgresServer next) {
    PostgresServer old = primary();
    if (next == old) {
      throw new LocalClusterException(next.name() + " is already the primary.");
    }
    old.stop();
    try {
      Files.writeString(primaryFile, next.name() + "\n");
    } catch (IOException e) {
      throw new LocalClusterException("Failed to record the new primary in " + primaryFile, e);
    }
    next.sql(
        "SELECT pg_promote(true, %d)".formatted(PROMOTION_TIMEOUT.toSeconds()),
        PROMOTION_TIMEOUT.plus(RESPONSE_TIMEOUT));
    return next;
  }

  /** Deletes the data of all members. None may be running. */
  public void deleteData() {
    members.forEach(member -> SystemPrograms.deleteRecursively(member.dataDirectory()));
  }

  /**
   * Restores the primary to a point in time. The others copy it when they start. The group must
   * have no data.
   *
   * @return the backup script's output
   */
  public String restore(PostgresBackup backup, String targetTime) {
    return backup.restore(primary().dataDirectory(), targetTime);
  }

  /** Restores the primary to the time of the last file backup. */
  public String restore(PostgresBackup backup) {
    return backup.restore(primary().dataDirectory());
  }

  /** Returns a JDBC URL that selects the current primary. */
  public String jdbcUrl() {
    return jdbcUrl("primary");
  }

  /** Returns a JDBC URL that selects any standby. */
  public String standbyUrl() {
    return jdbcUrl("secondary") + "&loadBalanceHosts=true";
  }

  private String jdbcUrl(String kind) {
    return members.stream()
        .map(member -> "127.0.0.1:" + member.port())
        .collect(
            Collectors.joining(
                ",",
                "jdbc:postgresql://",
                "/postgres?hostRecheckSeconds=1&targetServerType=" + kind));
  }

  /**
   * Returns a member's replication settings. All members get them, because any may become the
   * primary.
   */
  List<String> settings(PostgresServer member) {
    String hosts = members.stream().map(any -> "127.0.0.1").collect(Collectors.joining(","));
    String ports =
        members.stream().map(any -> String.valueOf(any.port())).collect(Collectors.joining(","));
    // A standby connects to whichever host accepts writes, so it follows a new primary
    // automatically.
    String source =
        "host=%s port=%s user=%s application_name=%s target_session_attrs=read-write connect_timeout=2"
            .formatted(hosts, ports, member.user(), member.name());
    // List standbys by name, so that a backup's WAL stream does not count as a synchronous standby.
    String names =
        members.stream().map(any -> '"' + any.name() + '"').collect(Collectors.joining(", "));
    return List.of(
        "primary_conninfo=" + source,
        "synchronous_standby_names=ANY 1 (" + names + ")",
        "hot_standby_feedback=on",
        "wal_keep_size=1GB",
        "wal_retrieve_retry_interval=500ms");
  }
}
