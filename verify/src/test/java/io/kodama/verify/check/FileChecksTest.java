package io.kodama.verify.check;

import static io.kodama.verify.check.FileScenario.DELETED_FILE;
import static io.kodama.verify.check.FileScenario.KEPT;
import static io.kodama.verify.check.FileScenario.KEPT_FILE;
import static io.kodama.verify.check.FileScenario.NON_MEMBER;
import static io.kodama.verify.check.FileScenario.ROOM;
import static io.kodama.verify.check.FileScenario.UNATTACHED_FILE;
import static io.kodama.verify.check.FileScenario.sha256;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.verify.history.Event;
import io.kodama.verify.history.OperationType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that each violation involving files is detected, with no false positives. */
@Tag("system")
class FileChecksTest {

  @Retention(RetentionPolicy.RUNTIME)
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  private @interface ForEachSeed {}

  private static final int MEMBER = 21;

  private static void download(
      HistoryScenario scenario, int user, int file, int status, String sum) {
    long requestedAt = scenario.tick();
    scenario.events.add(
        new Event.Download(scenario.tick(), user, ROOM, file, requestedAt, true, status, sum));
  }

  private static void modifyFinalReads(
      HistoryScenario scenario, Function<Event.FinalAttachments, Event.FinalAttachments> change) {
    scenario.events.replaceAll(
        event -> event instanceof Event.FinalAttachments one ? change.apply(one) : event);
  }

  // --- file durability

  @ForEachSeed
  void shouldDetectCorruptedFile(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    download(scenario, MEMBER, KEPT_FILE, 200, "others");

    assertThat(scenario.violatedGuarantees()).containsExactly("File durability");
  }

  @ForEachSeed
  void shouldDetectFileUnreadableByOneMemberAtEnd(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    scenario.events.replaceAll(
        event ->
            event instanceof Event.Download o && o.user() == MEMBER && o.file() == UNATTACHED_FILE
                ? new Event.Download(
                    o.at(), MEMBER, ROOM, UNATTACHED_FILE, o.asked(), true, 404, "")
                : event);

    assertThat(scenario.violatedGuarantees()).containsExactly("File durability");
  }

  /** A database row without content: a message can reference it, but it cannot be downloaded. */
  @ForEachSeed
  void shouldDetectPartialUploadAfterLostResponse(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    scenario.events.replaceAll(
        event ->
            event instanceof Event.Uploaded uploaded && uploaded.file() == UNATTACHED_FILE
                ? new Event.Uploaded(uploaded.at(), UNATTACHED_FILE, false, "lost")
                : event);
    assertThat(scenario.violatedGuarantees()).isEmpty();

    scenario.events.removeIf(
        event ->
            event instanceof Event.Download o && o.file() == UNATTACHED_FILE && o.status() == 200);

    assertThat(scenario.violatedGuarantees()).containsExactly("File durability");
  }

  @ForEachSeed
  void shouldDetectTemporarilyMissingFile(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    download(scenario, MEMBER, KEPT_FILE, 404, "");

    assertThat(scenario.violatedGuarantees()).containsExactly("File durability");
  }

  @ForEachSeed
  void shouldAllowTemporaryUnavailability(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    download(scenario, MEMBER, KEPT_FILE, 503, "");
    download(scenario, MEMBER, KEPT_FILE, 0, "");

    assertThat(scenario.violatedGuarantees()).isEmpty();
  }

  // --- attachments

  @ForEachSeed
  void shouldDetectMessageMissingAttachment(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    modifyFinalReads(
        scenario,
        one ->
            one.n() == KEPT
                ? new Event.FinalAttachments(one.at(), one.user(), KEPT, false, List.of())
                : one);

    assertThat(scenario.violatedGuarantees()).containsExactly("Attachment integrity");
  }

  @ForEachSeed
  void shouldDetectMissingAcceptedMessage(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    scenario.events.removeIf(
        event -> event instanceof Event.FinalAttachments one && one.n() == KEPT);

    assertThat(scenario.violatedGuarantees()).containsExactly("Attachment integrity");
  }

  @ForEachSeed
  void shouldDetectUnrequestedMessageDeletion(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    modifyFinalReads(
        scenario,
        one ->
            one.n() == KEPT
                ? new Event.FinalAttachments(one.at(), one.user(), KEPT, true, List.of())
                : one);

    assertThat(scenario.violatedGuarantees()).containsExactly("Attachment integrity");
  }

  @ForEachSeed
  void shouldDetectUnexpectedAttachment(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    modifyFinalReads(
        scenario,
        one ->
            one.n() == KEPT && one.user() == MEMBER
                ? new Event.FinalAttachments(
                    one.at(), one.user(), KEPT, false, List.of(KEPT_FILE, UNATTACHED_FILE))
                : one);

    assertThat(scenario.violatedGuarantees()).containsExactly("Attachment integrity");
  }

  @ForEachSeed
  void shouldDetectStoredFileThatCannotBeAttached(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    scenario.events.add(new Event.Upload(scenario.tick(), MEMBER, 900, 10, sha256(900)));
    scenario.events.add(new Event.Uploaded(scenario.tick(), 900, true, "201"));
    scenario.events.add(
        new Event.OperationRequest(
            scenario.tick(), 9_000, MEMBER, 9_000, OperationType.SEND_FILES, "900"));
    scenario.events.add(new Event.OperationResult(scenario.tick(), 9_000, false, 1, "422 invalid"));

    assertThat(scenario.violatedGuarantees()).containsExactly("Attachment integrity");
  }

  /**
   * The first attempt is queued in the ingest log, and the retry finds that one file was deleted.
   */
  @ForEachSeed
  void shouldAllowRejectionWhenEarlierAttemptMayHaveAttachedFile(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    for (int file : List.of(900, 901)) {
      scenario.events.add(new Event.Upload(scenario.tick(), MEMBER, file, 10, sha256(file)));
      scenario.events.add(new Event.Uploaded(scenario.tick(), file, true, "201"));
    }
    recordOperation(scenario, 9_000, 9_000, OperationType.SEND_FILES, "900 901", 2, "422 invalid");
    recordOperation(scenario, 9_001, Event.FOREIGN, OperationType.TAKE_BACK_FILE, "901", 1, "204");
    recordOperation(scenario, 9_002, 9_002, OperationType.SEND_FILES, "900", 1, "422 invalid");

    assertThat(scenario.violatedGuarantees()).isEmpty();
  }

  private static void recordOperation(
      HistoryScenario scenario,
      int number,
      long n,
      OperationType deed,
      String what,
      int tries,
      String answer) {
    scenario.events.add(new Event.OperationRequest(scenario.tick(), number, MEMBER, n, deed, what));
    scenario.events.add(
        new Event.OperationResult(scenario.tick(), number, answer.startsWith("2"), tries, answer));
  }

  // --- file deletion

  @ForEachSeed
  void shouldDetectFileDownloadableAfterMessageDeletion(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    download(scenario, MEMBER, DELETED_FILE, 200, sha256(DELETED_FILE));

    assertThat(scenario.violatedGuarantees()).containsExactly("File deletion");
  }

  @ForEachSeed
  void shouldDetectBlobLeftAfterMessageDeletion(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    scenario.events.add(new Event.StoredFiles(scenario.tick(), List.of(KEPT_FILE, DELETED_FILE)));

    assertThat(scenario.violatedGuarantees()).containsExactly("File deletion");
  }

  @ForEachSeed
  void shouldDetectOrphanedBlob(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    scenario.events.add(new Event.StoredFiles(scenario.tick(), List.of((int) Event.FOREIGN)));

    assertThat(scenario.violatedGuarantees()).containsExactly("File deletion");
  }

  // --- file access control

  @ForEachSeed
  void shouldDetectDownloadByNonMember(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    download(scenario, NON_MEMBER, KEPT_FILE, 200, sha256(KEPT_FILE));

    assertThat(scenario.violatedGuarantees()).containsExactly("File access control");
  }

  @ForEachSeed
  void shouldDetectDownloadOfAnotherUsersUnattachedFile(long seed) {
    HistoryScenario scenario = HistoryScenario.of(seed);
    scenario.events.add(new Event.Upload(scenario.tick(), MEMBER, 900, 10, sha256(900)));
    scenario.events.add(new Event.Uploaded(scenario.tick(), 900, true, "201"));
    download(scenario, MEMBER, 900, 200, sha256(900));
    assertThat(scenario.violatedGuarantees()).isEmpty();

    download(scenario, 20, 900, 200, sha256(900));

    assertThat(scenario.violatedGuarantees()).containsExactly("File access control");
  }
}
