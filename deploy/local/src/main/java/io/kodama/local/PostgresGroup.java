package io.kodama.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * PostgreSQLs of which one is the primary and the others follow it by streaming replication, able
 * to take its place. A commit is answered when one standby has it on disk too, so that whatever a
 * client was told survives the loss of the primary; that one standby is lost stops nothing.
 *
 * <p>Which one is the primary stands in a file. A server that is not named there never starts as
 * one: a primary that was replaced comes back as a copy of its successor. That is the fence against
 * two primaries, each with a history of its own.
 */
public final class PostgresGroup implements AutoCloseable {

  private static final Duration ANSWER = Duration.ofSeconds(15);
  private static final Duration PROMOTION = Duration.ofSeconds(60);

  private final Path file;
  private final List<PostgresServer> members = new ArrayList<>();

  /**
   * Members {@code postgres-1} and so on; the first is the primary until another is promoted.
   *
   * @param ports one for each
   */
  PostgresGroup(Path folder, List<Integer> ports) {
    this.file = folder.resolve("postgres-primary");
    ports.forEach(port -> addMember(folder, port));
  }

  /** A primary and two standbys on free ports; not started. */
  public static PostgresGroup temporary(Path folder) {
    return new PostgresGroup(
        folder, List.of(Programs.freePort(), Programs.freePort(), Programs.freePort()));
  }

  /** Starts all of them. */
  public void start() {
    members.forEach(Part::start);
  }

  @Override
  public void close() {
    members.reversed().forEach(Part::close);
  }

  private void addMember(Path folder, int port) {
    String name = "postgres-" + (members.size() + 1);
    members.add(new PostgresServer(name, folder.resolve(name), port, this));
  }

  public List<PostgresServer> members() {
    return List.copyOf(members);
  }

  /** The one that takes writes, whether it runs or not. */
  public PostgresServer primary() {
    try {
      String name = Files.exists(file) ? Files.readString(file).strip() : members.getFirst().name();
      return member(name);
    } catch (IOException e) {
      throw new LocalFailure("it cannot be read which PostgreSQL is the primary: " + file, e);
    }
  }

  public PostgresServer member(String name) {
    return members.stream()
        .filter(member -> member.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new LocalFailure("there is no PostgreSQL " + name));
  }

  /**
   * Has the standby that has received most take the primary's place. All standbys must answer: what
   * was committed is on the primary and on one of them.
   *
   * @return the new primary
   */
  public PostgresServer promote() {
    PostgresServer old = primary();
    List<PostgresServer> standbys = members.stream().filter(member -> member != old).toList();
    List<String> away =
        standbys.stream().filter(member -> !member.answers(ANSWER)).map(Part::name).toList();
    if (!away.isEmpty()) {
      throw new LocalFailure(
          "%s may hold commits that the other standbys lack; start it, or name the one to promote if it is lost for good"
              .formatted(String.join(", ", away)));
    }
    old.stop();
    PostgresServer furthest = standbys.getFirst();
    for (PostgresServer standby : standbys) {
      if (standby.received() > furthest.received()) {
        furthest = standby;
      }
    }
    return promote(furthest);
  }

  /** Has this standby take the primary's place, whatever the others have received. */
  public PostgresServer promote(PostgresServer next) {
    PostgresServer old = primary();
    if (next == old) {
      throw new LocalFailure(next.name() + " is the primary already");
    }
    old.stop();
    try {
      Files.writeString(file, next.name() + "\n");
    } catch (IOException e) {
      throw new LocalFailure("the new primary cannot be noted in " + file, e);
    }
    next.sql(
        "SELECT pg_promote(true, %d)".formatted(PROMOTION.toSeconds()), PROMOTION.plus(ANSWER));
    return next;
  }

  /** All data of all members are gone; none may run. */
  public void loseData() {
    members.forEach(member -> Programs.deleteAll(member.data()));
  }

  /**
   * Has the primary begin as the database was at a moment, and the others as its copies, when they
   * are started. Needs a group without data.
   *
   * @return what the backup script says of it
   */
  public String restore(Backup backup, String moment) {
    return backup.restore(primary().data(), moment);
  }

  /** The same as late as the backup has files, too. */
  public String restore(Backup backup) {
    return backup.restore(primary().data());
  }

  /** Leads to whichever member is the primary. */
  public String jdbcUrl() {
    return jdbcUrl("primary");
  }

  /** Leads to any standby. */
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

  /** Settings of each member: the same for all, since each may come to be the primary. */
  List<String> settings(PostgresServer member) {
    String hosts = members.stream().map(any -> "127.0.0.1").collect(Collectors.joining(","));
    String ports =
        members.stream().map(any -> String.valueOf(any.port())).collect(Collectors.joining(","));
    // A standby looks for whoever takes writes, and so follows a new primary without being told.
    String source =
        "host=%s port=%s user=%s application_name=%s target_session_attrs=read-write connect_timeout=2"
            .formatted(hosts, ports, member.user(), member.name());
    // By name: a backup that follows the log too is nobody who could take over.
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
