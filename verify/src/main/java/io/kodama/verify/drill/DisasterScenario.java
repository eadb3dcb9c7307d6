package io.kodama.verify.drill;

import io.kodama.local.LocalCluster;
import io.kodama.local.LocalClusterException;
import io.kodama.local.PostgresBackup;
import io.kodama.local.PostgresServer;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The point-in-time recovery scenario. An operator deletes all messages by mistake, all database
 * machines are lost, and a backup restores the moment before the mistake. RabbitMQ keeps its
 * queues, and clients keep what they received.
 */
final class DisasterScenario {

  private static final Duration SQL_TIMEOUT = Duration.ofSeconds(30);

  /**
   * The number of messages to resend after the restore, from each of the lost and the surviving
   * messages.
   */
  private static final int RESEND_COUNT = 100;

  private final LocalCluster cluster;
  private final PostgresBackup backup;
  private final DrillWorkload workload;
  private final Consumer<String> progress;
  private Duration downtime = Duration.ZERO;

  DisasterScenario(
      LocalCluster cluster,
      PostgresBackup backup,
      DrillWorkload workload,
      Consumer<String> progress) {
    this.cluster = cluster;
    this.backup = backup;
    this.workload = workload;
    this.progress = progress;
  }

  /** Returns the time from the loss until messages flowed between all users again. */
  Duration downtime() {
    return downtime;
  }

  List<RestoreCheck> run() {
    PostgresServer primary = cluster.postgres();
    Drill.letWorkloadRun();
    long before = System.nanoTime();
    Instant noted = Instant.now();
    String recoveryPoint = primary.sql("SELECT clock_timestamp()", SQL_TIMEOUT).strip();
    progress.accept("Recording the recovery point " + recoveryPoint + "; the workload continues.");
    Drill.letWorkloadRun();
    DrillUser renewed = workload.users().getFirst();
    renewed.refreshSession();
    Drill.letWorkloadRun();
    progress.accept("Deleting messages with files, which the restore must undo.");
    workload.uploads().deleteSome(noted);
    progress.accept("Simulating an operator error: DELETE FROM messages.");
    primary.sql("DELETE FROM messages", SQL_TIMEOUT);
    long waiting = destroyAllData(primary);
    long lost = System.nanoTime();

    progress.accept("Restoring to the recovery point:");
    cluster.postgresGroup().restore(backup, recoveryPoint).lines().forEach(this::reportDetail);
    backup.restoreFiles(cluster.filesFolder());
    cluster.up(this::reportDetail);
    workload.resume();
    long back = System.nanoTime();
    workload.awaitRecovery(back);
    downtime = Duration.ofNanos(System.nanoTime() - lost);
    progress.accept("The workload has resumed; checking the restored data.");
    return Stream.of(
            checkMessages(before, waiting, back),
            List.of(checkFiles(before)),
            List.of(checkSessions(renewed)))
        .flatMap(List::stream)
        .toList();
  }

  /**
   * Destroys all data. The worker is killed first, so the last messages are acked but not stored.
   *
   * @return the time from which messages were no longer stored
   */
  private long destroyAllData(PostgresServer primary) {
    cluster.component("worker-1").kill();
    long waiting = System.nanoTime();
    Drill.letWorkloadRun();
    if (!DrillWorkload.await(() -> backup.isCaughtUpWith(primary))) {
      throw new LocalClusterException(
          "The backup did not catch up with the write-ahead log; see " + backup.log());
    }
    workload.pause();
    workload.awaitAcks(workload.sentBetween(waiting, System.nanoTime()));
    reportDetail("copying new files: " + backup.copyFiles(cluster.filesFolder()));
    progress.accept("Stopping the cluster and deleting all databases and files.");
    cluster.down();
    backup.stop();
    cluster.postgresGroup().deleteData();
    cluster.deleteFiles();
    return waiting;
  }

  private List<RestoreCheck> checkMessages(long before, long waiting, long back) {
    List<SentDrillMessage> queued = workload.sentBetween(waiting, back);
    Drill.letWorkloadRun();
    workload.pause();
    List<SentDrillMessage> fresh = workload.sentBetween(back, System.nanoTime());
    workload.awaitAcks(fresh);
    DrillHistory restored = workload.readHistory(concat(queued, fresh));
    List<SentDrillMessage> gone =
        workload.sentBetween(Long.MIN_VALUE, waiting).stream()
            .filter(one -> !restored.contains(one))
            .toList();
    reportDetail(
        "%,d messages stored after the recovery point are lost; %,d of them were acked before it"
            .formatted(
                gone.size(), gone.stream().filter(one -> one.isAckedBefore(before)).count()));

    List<SentDrillMessage> resent = concat(sample(gone), sample(queued));
    resent.forEach(SentDrillMessage::send);
    workload.awaitAcks(resent);
    DrillHistory all = workload.readHistory(resent);
    Collection<ReceivedDrillMessage> known = workload.receivedBefore(before);
    return List.of(
        new RestoreCheck(
            "messages stored before the recovery point keep their `seq`",
            known.size(),
            (int) known.stream().filter(one -> !all.contains(one)).count()),
        checkExactlyOnce(
            "messages queued in RabbitMQ during the outage are stored once", queued, all),
        checkExactlyOnce("new messages are stored once", fresh, all),
        checkExactlyOnce("messages resent with the same `client_id` are stored once", resent, all),
        new RestoreCheck("`seq` has no gaps", all.messageCount(), all.countMisplaced()),
        new RestoreCheck(
            "new messages reach all clients, including those that saw a higher `seq` before",
            fresh.size() * workload.users().size(),
            workload.countUndelivered(fresh)));
  }

  private RestoreCheck checkFiles(long before) {
    DrillUploads uploads = workload.uploads();
    return uploads.check(
        "files of restored messages are intact",
        uploads.fileNamesOf(workload.receivedBefore(before)));
  }

  /**
   * Checks that sessions survive. A refresh token issued after the recovery point is not in the
   * backup.
   */
  private RestoreCheck checkSessions(DrillUser renewed) {
    List<DrillUser> others = workload.users().stream().filter(one -> one != renewed).toList();
    if (!renewed.refreshSession()) {
      reportDetail("users who refreshed their session after the recovery point must sign in again");
    }
    return new RestoreCheck(
        "sessions in the backup remain valid",
        others.size(),
        (int) others.stream().filter(one -> !one.refreshSession()).count());
  }

  private static RestoreCheck checkExactlyOnce(
      String description, List<SentDrillMessage> messages, DrillHistory history) {
    return new RestoreCheck(
        description,
        messages.size(),
        (int) messages.stream().filter(one -> history.occurrences(one) != 1).count());
  }

  private static List<SentDrillMessage> sample(List<SentDrillMessage> messages) {
    return messages.subList(0, Math.min(RESEND_COUNT, messages.size()));
  }

  private static List<SentDrillMessage> concat(
      List<SentDrillMessage> some, List<SentDrillMessage> others) {
    return Stream.concat(some.stream(), others.stream()).toList();
  }

  private void reportDetail(String line) {
    progress.accept("  " + line);
  }
}
