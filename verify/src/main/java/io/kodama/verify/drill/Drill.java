package io.kodama.verify.drill;

import io.kodama.local.Backup;
import io.kodama.local.LocalCluster;
import io.kodama.local.Part;
import io.kodama.local.PostgresGroup;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Runs the disaster recovery drill. While users chat and the write-ahead log streams to a backup,
 * one node of each service is killed. Then a {@link Disaster} destroys all data.
 */
final class Drill {

  /** How long the workload continues without the killed node. */
  private static final Duration REST = Duration.ofSeconds(5);

  private final LocalCluster cluster;
  private final Backup backup;
  private final Consumer<String> progress;

  /**
   * @param cluster a highly available cluster that has not been started
   */
  Drill(LocalCluster cluster, Backup backup, Consumer<String> progress) {
    this.cluster = cluster;
    this.backup = backup;
    this.progress = progress;
  }

  Report run() {
    progress.accept("Starting a cluster in which every service has a spare.");
    cluster.up(line -> progress.accept("  " + line));
    backup.start();
    progress.accept("The log of the database is streamed to a backup; people begin to chat.");
    try (Chat chat = new Chat(URI.create(cluster.apiUrl()))) {
      progress.accept("Taking a full copy: " + backup.take());
      progress.accept("Copying the files: " + backup.copyFiles(cluster.filesFolder()));
      List<Loss> losses = losses(chat);
      Disaster disaster = new Disaster(cluster, backup, chat, progress);
      List<Check> checks = disaster.rehearse();
      return new Report(losses, checks, disaster.downtime());
    }
  }

  private List<Loss> losses(Chat chat) {
    PostgresGroup databases = cluster.postgresGroup();
    List<Loss> losses = new ArrayList<>();
    losses.add(lose(chat, "the Redis in use", cluster.redis()));
    losses.add(lose(chat, "the RabbitMQ of three that leads", cluster.leadingRabbit()));
    losses.add(
        lose(
            chat,
            "a standby of PostgreSQL",
            databases.members().stream()
                .filter(member -> member != databases.primary())
                .findFirst()
                .orElseThrow()));
    losses.add(losePrimary(chat, databases));
    return losses;
  }

  private Loss lose(Chat chat, String what, Part part) {
    long lost = kill(what, part);
    Optional<Duration> flow = chat.flowSince(lost);
    rest();
    return mend(chat, what, part, lost, flow, "");
  }

  /** Kills the primary. A standby takes over only after a manual promotion, which takes time. */
  private Loss losePrimary(Chat chat, PostgresGroup databases) {
    String what = "the primary of PostgreSQL";
    Part primary = databases.primary();
    long lost = kill(what, primary);
    rest();
    long decided = System.nanoTime();
    progress.accept("  " + databases.promote().name() + " takes its place");
    Optional<Duration> flow = chat.flowSince(decided);
    return mend(chat, what, primary, lost, flow, " after a standby was told to take its place");
  }

  private long kill(String what, Part part) {
    progress.accept("Killing " + what + ", " + part.name() + ".");
    long lost = System.nanoTime();
    part.kill();
    return lost;
  }

  /** Restarts the killed node, and checks the messages sent since the kill. */
  private Loss mend(
      Chat chat, String what, Part part, long lost, Optional<Duration> flow, String since) {
    part.start();
    List<Said> said = chat.said(lost, System.nanoTime());
    boolean answered = chat.awaitAcks(said);
    List<Said> acked = answered ? said : said.stream().filter(Said::isAcked).toList();
    Transcript transcript = chat.transcript(acked);
    Loss loss =
        new Loss(
            what,
            acked.size(),
            said.size() - acked.size(),
            (int) acked.stream().filter(one -> !transcript.has(one)).count(),
            (int) acked.stream().filter(one -> transcript.times(one) > 1).count(),
            Duration.ofNanos(said.stream().mapToLong(Said::waited).max().orElse(0)),
            flow,
            since);
    progress.accept("  " + loss.words());
    return loss;
  }

  static void rest() {
    LockSupport.parkNanos(REST.toNanos());
  }
}
