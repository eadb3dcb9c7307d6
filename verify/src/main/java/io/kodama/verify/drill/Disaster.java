package io.kodama.verify.drill;

import io.kodama.local.Backup;
import io.kodama.local.LocalCluster;
import io.kodama.local.LocalFailure;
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
final class Disaster {

  private static final Duration ANSWER = Duration.ofSeconds(30);

  /**
   * The number of messages to resend after the restore, from each of the lost and the surviving
   * messages.
   */
  private static final int AGAIN = 100;

  private final LocalCluster cluster;
  private final Backup backup;
  private final Chat chat;
  private final Consumer<String> progress;
  private Duration downtime = Duration.ZERO;

  Disaster(LocalCluster cluster, Backup backup, Chat chat, Consumer<String> progress) {
    this.cluster = cluster;
    this.backup = backup;
    this.chat = chat;
    this.progress = progress;
  }

  /** Returns the time from the loss until messages flowed between all users again. */
  Duration downtime() {
    return downtime;
  }

  List<Check> rehearse() {
    PostgresServer primary = cluster.postgres();
    Drill.rest();
    long before = System.nanoTime();
    Instant noted = Instant.now();
    String moment = primary.sql("SELECT clock_timestamp()", ANSWER).strip();
    progress.accept("Noting the moment, " + moment + "; people chat on.");
    Drill.rest();
    Speaker renewed = chat.speakers().getFirst();
    renewed.renewsSignIn();
    Drill.rest();
    progress.accept("Somebody deletes messages with files; that will not have been.");
    chat.enclosures().deleteSome(noted);
    progress.accept("Making a mistake: DELETE FROM messages.");
    primary.sql("DELETE FROM messages", ANSWER);
    long waiting = loseEverything(primary);
    long lost = System.nanoTime();

    progress.accept("Restoring the moment before the mistake:");
    cluster.postgresGroup().restore(backup, moment).lines().forEach(this::detail);
    backup.restoreFiles(cluster.filesFolder());
    cluster.up(this::detail);
    chat.goOn();
    long back = System.nanoTime();
    chat.flowSince(back);
    downtime = Duration.ofNanos(System.nanoTime() - lost);
    progress.accept("People chat again; looking at what they find.");
    return Stream.of(
            messages(before, waiting, back), List.of(files(before)), List.of(signIns(renewed)))
        .flatMap(List::stream)
        .toList();
  }

  /**
   * Destroys all data. The worker is killed first, so the last messages are acked but not stored.
   *
   * @return the time from which messages were no longer stored
   */
  private long loseEverything(PostgresServer primary) {
    cluster.part("worker-1").kill();
    long waiting = System.nanoTime();
    Drill.rest();
    if (!Chat.await(() -> backup.hasAllOf(primary))) {
      throw new LocalFailure("the backup never got all of the database's log; see " + backup.log());
    }
    chat.beSilent();
    chat.awaitAcks(chat.said(waiting, System.nanoTime()));
    detail("new files are copied once more: " + backup.copyFiles(cluster.filesFolder()));
    progress.accept("Stopping everything, and deleting the data of all databases and all files.");
    cluster.down();
    backup.stop();
    cluster.postgresGroup().loseData();
    cluster.loseFiles();
    return waiting;
  }

  private List<Check> messages(long before, long waiting, long back) {
    List<Said> queued = chat.said(waiting, back);
    Drill.rest();
    chat.beSilent();
    List<Said> fresh = chat.said(back, System.nanoTime());
    chat.awaitAcks(fresh);
    Transcript restored = chat.transcript(joined(queued, fresh));
    List<Said> gone =
        chat.said(Long.MIN_VALUE, waiting).stream().filter(one -> !restored.has(one)).toList();
    detail(
        "%,d messages that were stored after that moment are gone; of these %,d had been acked before it"
            .formatted(
                gone.size(), gone.stream().filter(one -> one.isAckedBefore(before)).count()));

    List<Said> again = joined(some(gone), some(queued));
    again.forEach(Said::send);
    chat.awaitAcks(again);
    Transcript all = chat.transcript(again);
    Collection<Heard> known = chat.heardBefore(before);
    return List.of(
        new Check(
            "messages stored before the moment: in their places",
            known.size(),
            (int) known.stream().filter(one -> !all.has(one)).count()),
        once("messages that waited in RabbitMQ when all was lost: follow them, once", queued, all),
        once("new messages: follow them, once", fresh, all),
        once("messages sent again with the same `client_id`: there, once", again, all),
        new Check("places in the history: without a gap", all.messages(), all.misplaced()),
        new Check(
            "new messages: heard by everybody, though told of later ones before",
            fresh.size() * chat.speakers().size(),
            chat.unheard(fresh)));
  }

  private Check files(long before) {
    Enclosures enclosures = chat.enclosures();
    return enclosures.check(
        "files of messages that are there: whole, byte for byte",
        enclosures.of(chat.heardBefore(before)));
  }

  /**
   * Checks that sessions survive. A refresh token issued after the recovery point is not in the
   * backup.
   */
  private Check signIns(Speaker renewed) {
    List<Speaker> others = chat.speakers().stream().filter(one -> one != renewed).toList();
    if (!renewed.renewsSignIn()) {
      detail("whoever has renewed a sign-in after that moment has to sign in again");
    }
    return new Check(
        "people whose sign-in the backup has: stay signed in",
        others.size(),
        (int) others.stream().filter(one -> !one.renewsSignIn()).count());
  }

  private static Check once(String what, List<Said> messages, Transcript transcript) {
    return new Check(
        what,
        messages.size(),
        (int) messages.stream().filter(one -> transcript.times(one) != 1).count());
  }

  private static List<Said> some(List<Said> messages) {
    return messages.subList(0, Math.min(AGAIN, messages.size()));
  }

  private static List<Said> joined(List<Said> some, List<Said> others) {
    return Stream.concat(some.stream(), others.stream()).toList();
  }

  private void detail(String line) {
    progress.accept("  " + line);
  }
}
