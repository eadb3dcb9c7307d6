package io.kodama.feature.attachments;

import static io.kodama.feature.attachments.TextLane.NEW_FILES;
import static io.kodama.feature.attachments.TextLane.OUTDATED_FILES;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.app.api.ApiUser;
import io.kodama.model.FileId;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.version.Release;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests that text is stored by content, and that the text of earlier releases is replaced. */
class SharedFileTextIT extends FileTextFixture {

  private List<String> storedCopies() {
    return select(
        "SELECT unnest(passages) FROM document_texts UNION ALL SELECT unnest(passages) FROM"
            + " file_texts");
  }

  /** Stores what 0.5.0 has stored for a file. */
  private void extractAsPreviousRelease(FileId file, String passages) {
    execute("UPDATE files SET text_attempts = 1 WHERE file_id = " + file);
    execute(
        "INSERT INTO file_texts (file_id, number, passages, pages) SELECT %s, count(*) + 1, '%s', '{}' FROM file_texts"
            .formatted(file, passages));
  }

  @Test
  void shouldExtractAndStoreAContentOnceAndDeleteItWithItsLastFile() {
    attach("Minutes");
    run(NEW_FILES);
    send(ann, room, "forward", Map.of("room_id", room.toString(), "seq", 1));
    attach("renamed.md", "Minutes".getBytes(UTF_8));
    runWithoutTime(NEW_FILES);
    assertThat(texts()).hasSize(3).containsOnly("{Minutes}{}");
    assertThat(storedCopies()).containsExactly("Minutes");
    assertThat(sleeps).isEmpty();

    ann.delete(messages + "/1");
    ann.delete(messages + "/3");
    assertThat(texts()).containsExactly("{Minutes}{}");

    ann.delete(messages + "/2");
    assertThat(storedCopies()).isEmpty();
  }

  @Test
  void shouldDeleteATextWhoseLastTwoFilesAreDeletedConcurrently() {
    FileId first = attach("Minutes");
    FileId second = attach("Minutes");
    run(NEW_FILES);

    CompletableFuture<Void> other =
        api.database.transact(
            "test",
            connection -> {
              Sql.parse("DELETE FROM files WHERE file_id = " + first).on(connection).update();
              var deletion =
                  CompletableFuture.runAsync(
                      () -> execute("DELETE FROM files WHERE file_id = " + second));
              await()
                  .until(
                      () ->
                          deletion.isDone()
                              || !select("SELECT pid FROM pg_locks WHERE NOT granted").isEmpty());
              return deletion;
            });
    other.join();

    assertThat(storedCopies()).isEmpty();
  }

  @Test
  void shouldTakeAsLongAsAnExtractionForAUserWhoHasNotSeenTheContent() {
    attach("Salaries");
    run(NEW_FILES);
    execute("UPDATE document_texts SET duration_ms = 1234");
    ApiUser bob = api.createUser();
    RoomId other = api.createGroup(bob);

    attach(bob, other, "guess.txt", "Salaries".getBytes(UTF_8));
    run(NEW_FILES);

    assertThat(sleeps).containsExactly(Duration.ofMillis(1234));
    assertThat(texts()).hasSize(2);
    assertThat(storedCopies()).containsExactly("Salaries");
  }

  @Test
  void shouldNotShareTheTextOfAnotherFormat() {
    attach("a.html", "One<b>Two</b>".getBytes(UTF_8));
    attach("a.txt", "One<b>Two</b>".getBytes(UTF_8));
    run(NEW_FILES);

    assertThat(texts()).containsExactlyInAnyOrder("{OneTwo}{}", "{One<b>Two</b>}{}");
  }

  @Test
  void shouldExtractOldFilesAgainAfterNewOnes() {
    extractAsPreviousRelease(attach("Better"), "{Worse}");
    extractAsPreviousRelease(attach("Same"), "{Same}");
    execute("UPDATE files SET text_attempts = 1 WHERE file_id = " + attach("Unread"));
    attach("New");

    run(OUTDATED_FILES);
    assertThat(texts()).containsExactlyInAnyOrder("{Same}{}", "{Worse}{}");

    run(NEW_FILES);
    run(OUTDATED_FILES);
    assertThat(texts()).startsWith("{Same}{}", "{New}{}").contains("{Better}{}", "{Unread}{}");
    assertThat(storedCopies()).containsExactlyInAnyOrder("Same", "New", "Better", "Unread");
    assertThat(backlog()).isZero();
  }

  @Test
  void shouldKeepTheOldTextIfTheNewParserFindsLess() {
    extractAsPreviousRelease(attach("a.pdf", "%PDF-1.7 damaged".getBytes(UTF_8)), "{Kept}");

    run(OUTDATED_FILES);

    assertThat(storedCopies()).containsExactly("Kept");
    assertThat(texts()).containsExactly("{Kept}{}");
    assertThat(backlog()).isZero();
  }

  @Test
  void shouldStoreTextWhereThePreviousReleaseReadsItUntilTheUpgradeEnds() {
    attach("Rolling");
    attach("Rolling");
    api.database.versions().setOldest(Release.PREVIOUS);
    try {
      run(NEW_FILES);
      run(OUTDATED_FILES);
    } finally {
      api.database.versions().setOldest(Release.CURRENT);
    }
    assertThat(select("SELECT unnest(passages) FROM file_texts")).hasSize(2);

    run(OUTDATED_FILES);

    assertThat(texts()).containsExactly("{Rolling}{}", "{Rolling}{}");
    assertThat(storedCopies()).containsExactly("Rolling");
  }
}
