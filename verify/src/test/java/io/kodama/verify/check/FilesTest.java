package io.kodama.verify.check;

import static io.kodama.verify.check.FileStory.DELETED_FILE;
import static io.kodama.verify.check.FileStory.KEPT;
import static io.kodama.verify.check.FileStory.KEPT_FILE;
import static io.kodama.verify.check.FileStory.ROOM;
import static io.kodama.verify.check.FileStory.STRANGER;
import static io.kodama.verify.check.FileStory.WAITING_FILE;
import static io.kodama.verify.check.FileStory.sha256;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.verify.history.Deed;
import io.kodama.verify.history.Event;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that each violation involving files is detected, with no false positives. */
@Tag("system")
class FilesTest {

  @Retention(RetentionPolicy.RUNTIME)
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  private @interface EachStory {}

  private static final int MEMBER = 21;

  private static void open(Story story, int user, int file, int status, String sum) {
    long asked = story.tick();
    story.events.add(new Event.Opened(story.tick(), user, ROOM, file, asked, true, status, sum));
  }

  private static void changeReadings(Story story, Function<Event.Stands, Event.Stands> change) {
    story.events.replaceAll(event -> event instanceof Event.Stands one ? change.apply(one) : event);
  }

  // --- file durability

  @EachStory
  void shouldFindAFileWhoseBytesAreOthers(long seed) {
    Story story = Story.of(seed);
    open(story, MEMBER, KEPT_FILE, 200, "others");

    assertThat(story.broken()).containsExactly("Files are kept");
  }

  @EachStory
  void shouldFindAFileThatOneMemberCannotReadInTheEnd(long seed) {
    Story story = Story.of(seed);
    story.events.replaceAll(
        event ->
            event instanceof Event.Opened o && o.user() == MEMBER && o.file() == WAITING_FILE
                ? new Event.Opened(o.at(), MEMBER, ROOM, WAITING_FILE, o.asked(), true, 404, "")
                : event);

    assertThat(story.broken()).containsExactly("Files are kept");
  }

  /** A database row without content: a message can reference it, but it cannot be downloaded. */
  @EachStory
  void shouldFindWhatAnUploadWithoutAnAnswerHasLeftHalfDone(long seed) {
    Story story = Story.of(seed);
    story.events.replaceAll(
        event ->
            event instanceof Event.Uploaded uploaded && uploaded.file() == WAITING_FILE
                ? new Event.Uploaded(uploaded.at(), WAITING_FILE, false, "lost")
                : event);
    assertThat(story.broken()).isEmpty();

    story.events.removeIf(
        event -> event instanceof Event.Opened o && o.file() == WAITING_FILE && o.status() == 200);

    assertThat(story.broken()).containsExactly("Files are kept");
  }

  @EachStory
  void shouldFindAFileThatWasGoneForAWhile(long seed) {
    Story story = Story.of(seed);
    open(story, MEMBER, KEPT_FILE, 404, "");

    assertThat(story.broken()).containsExactly("Files are kept");
  }

  @EachStory
  void shouldNotMindWhatWasNotAnsweredForAWhile(long seed) {
    Story story = Story.of(seed);
    open(story, MEMBER, KEPT_FILE, 503, "");
    open(story, MEMBER, KEPT_FILE, 0, "");

    assertThat(story.broken()).isEmpty();
  }

  // --- attachments

  @EachStory
  void shouldFindAMessageThatLacksAFile(long seed) {
    Story story = Story.of(seed);
    changeReadings(
        story,
        one ->
            one.n() == KEPT ? new Event.Stands(one.at(), one.user(), KEPT, false, List.of()) : one);

    assertThat(story.broken()).containsExactly("Messages have their files");
  }

  @EachStory
  void shouldFindAMessageThatWasAcceptedAndIsNotThere(long seed) {
    Story story = Story.of(seed);
    story.events.removeIf(event -> event instanceof Event.Stands one && one.n() == KEPT);

    assertThat(story.broken()).containsExactly("Messages have their files");
  }

  @EachStory
  void shouldFindAMessageThatNobodyDeletedAndIs(long seed) {
    Story story = Story.of(seed);
    changeReadings(
        story,
        one ->
            one.n() == KEPT ? new Event.Stands(one.at(), one.user(), KEPT, true, List.of()) : one);

    assertThat(story.broken()).containsExactly("Messages have their files");
  }

  @EachStory
  void shouldFindAFileInAMessageThatWasSentWithout(long seed) {
    Story story = Story.of(seed);
    changeReadings(
        story,
        one ->
            one.n() == KEPT && one.user() == MEMBER
                ? new Event.Stands(
                    one.at(), one.user(), KEPT, false, List.of(KEPT_FILE, WAITING_FILE))
                : one);

    assertThat(story.broken()).containsExactly("Messages have their files");
  }

  @EachStory
  void shouldFindAKeptFileThatNoMessageMayHave(long seed) {
    Story story = Story.of(seed);
    story.events.add(new Event.Upload(story.tick(), MEMBER, 900, 10, sha256(900)));
    story.events.add(new Event.Uploaded(story.tick(), 900, true, "201"));
    story.events.add(new Event.Wish(story.tick(), 9_000, MEMBER, 9_000, Deed.SEND_FILES, "900"));
    story.events.add(new Event.Granted(story.tick(), 9_000, false, 1, "422 invalid"));

    assertThat(story.broken()).containsExactly("Messages have their files");
  }

  /**
   * The first attempt is queued in the ingest log, and the retry finds that one file was deleted.
   */
  @EachStory
  void shouldNotMindAFileThatAMessageMayHaveWhichWasRefusedWhenRepeated(long seed) {
    Story story = Story.of(seed);
    for (int file : List.of(900, 901)) {
      story.events.add(new Event.Upload(story.tick(), MEMBER, file, 10, sha256(file)));
      story.events.add(new Event.Uploaded(story.tick(), file, true, "201"));
    }
    wish(story, 9_000, 9_000, Deed.SEND_FILES, "900 901", 2, "422 invalid");
    wish(story, 9_001, Event.FOREIGN, Deed.TAKE_BACK_FILE, "901", 1, "204");
    wish(story, 9_002, 9_002, Deed.SEND_FILES, "900", 1, "422 invalid");

    assertThat(story.broken()).isEmpty();
  }

  private static void wish(
      Story story, int number, long n, Deed deed, String what, int tries, String answer) {
    story.events.add(new Event.Wish(story.tick(), number, MEMBER, n, deed, what));
    story.events.add(
        new Event.Granted(story.tick(), number, answer.startsWith("2"), tries, answer));
  }

  // --- file deletion

  @EachStory
  void shouldFindAFileThatOutlivesItsMessage(long seed) {
    Story story = Story.of(seed);
    open(story, MEMBER, DELETED_FILE, 200, sha256(DELETED_FILE));

    assertThat(story.broken()).containsExactly("Files go with their message");
  }

  @EachStory
  void shouldFindBytesThatOutliveTheirMessage(long seed) {
    Story story = Story.of(seed);
    story.events.add(new Event.Lying(story.tick(), List.of(KEPT_FILE, DELETED_FILE)));

    assertThat(story.broken()).containsExactly("Files go with their message");
  }

  @EachStory
  void shouldFindBytesThatNobodyWillEverRemove(long seed) {
    Story story = Story.of(seed);
    story.events.add(new Event.Lying(story.tick(), List.of((int) Event.FOREIGN)));

    assertThat(story.broken()).containsExactly("Files go with their message");
  }

  // --- file access control

  @EachStory
  void shouldFindAStrangerWhoReadsAFile(long seed) {
    Story story = Story.of(seed);
    open(story, STRANGER, KEPT_FILE, 200, sha256(KEPT_FILE));

    assertThat(story.broken()).containsExactly("Files stay in their room");
  }

  @EachStory
  void shouldFindAMemberWhoReadsAFileBeforeItWasSent(long seed) {
    Story story = Story.of(seed);
    story.events.add(new Event.Upload(story.tick(), MEMBER, 900, 10, sha256(900)));
    story.events.add(new Event.Uploaded(story.tick(), 900, true, "201"));
    open(story, MEMBER, 900, 200, sha256(900));
    assertThat(story.broken()).isEmpty();

    open(story, 20, 900, 200, sha256(900));

    assertThat(story.broken()).containsExactly("Files stay in their room");
  }
}
