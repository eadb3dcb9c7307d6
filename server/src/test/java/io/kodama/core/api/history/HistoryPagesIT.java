package io.kodama.core.api.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageSelection;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.core.store.RoomStore.RoomVersion;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.platform.db.Sql;
import io.kodama.platform.telemetry.Metrics;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks which cached pages outlive a change. Every page is compared with the store's. */
class HistoryPagesIT {
  private static final StoreFixture STORE = new StoreFixture();

  /** The messages 5 to 8. */
  private static final HistoryQuery MIDDLE =
      new HistoryQuery(null, new PageRange.Before(9), null, 4);

  private final TestRoom room = TestRoom.create(STORE);
  private final HistoryPages pages =
      new HistoryPages(STORE.rooms, STORE.messages, STORE.changes, new Metrics());
  private final PageLoader store =
      new PageLoader(PageLoader.readerOf(STORE.messages), STORE.changes);

  @AfterAll
  static void close() {
    STORE.close();
  }

  @BeforeEach
  void send() {
    for (int seq = 1; seq <= 12; seq++) {
      room.send("text ".repeat(50) + seq);
    }
  }

  private EncodedPage read(HistoryQuery query, boolean gzip) throws IOException {
    EncodedPage page = pages.read(room.membership(), room.viewer(), query, gzip);
    InputStream body = new ByteArrayInputStream(page.body().bytes());
    byte[] json = (page.body().gzipped() ? new GZIPInputStream(body) : body).readAllBytes();
    byte[] stored = store.load(room.membership(), room.viewer(), query, false).body().bytes();
    assertThat(new String(json, UTF_8)).as("%s", query).isEqualTo(new String(stored, UTF_8));
    return page;
  }

  /** A page that was not loaded again still has the same list of authors. */
  private static boolean isKept(EncodedPage before, EncodedPage after) {
    return System.identityHashCode(before.authors()) == System.identityHashCode(after.authors());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("postgres-only")
  void shouldKeepAPageUntilOneOfItsMessagesChanges(boolean gzip) throws IOException {
    EncodedPage first = read(MIDDLE, gzip);
    assertThat(first.body().gzipped()).isEqualTo(gzip);

    for (int i = 0; i < 11; i++) {
      room.change(i % 2 == 0 ? 1 : 9, new Change.React("r" + i, true));
      assertThat(isKept(first, read(MIDDLE, gzip))).isTrue();
    }
    room.change(5, new Change.Delete());
    EncodedPage second = read(MIDDLE, gzip);
    room.change(12, new Change.Delete());

    assertThat(isKept(first, second)).isFalse();
    assertThat(isKept(second, read(MIDDLE, gzip))).isTrue();
  }

  @Test
  void shouldShowAChangeOfAnyMessageInEveryKindOfPage() throws IOException {
    List<HistoryQuery> queries =
        Stream.of(null, new MessageSelection.InRoom())
            .flatMap(
                selection ->
                    Stream.of(
                        new HistoryQuery(selection, new PageRange.Newest(), null, 3),
                        new HistoryQuery(selection, new PageRange.Newest(), 6L, 4),
                        new HistoryQuery(selection, new PageRange.Before(9), null, 4),
                        new HistoryQuery(selection, new PageRange.Between(3, 7), null, 9),
                        new HistoryQuery(selection, new PageRange.After(4), null, 3)))
            .toList();

    for (int seq = 1; seq <= 12; seq++) {
      room.change(seq, new Change.React("ok", true));
      for (HistoryQuery query : queries) {
        read(query, false);
      }
    }
  }

  @Test
  void shouldShowAChangeThatALaterOneHasReplacedOrFollowed() throws IOException {
    read(MIDDLE, false);

    room.change(6, new Change.React("ok", true));
    Membership older = room.membership();
    room.change(6, new Change.Delete());
    room.change(1, new Change.Delete());

    assertThat(pages.read(older, room.viewer(), MIDDLE, false).rev()).isEqualTo(3);
    read(MIDDLE, false);
  }

  @Test
  @Tag("postgres-only")
  void shouldKeepNoPageAfterARevisionWithoutAChangedMessage() throws IOException {
    read(MIDDLE, false);

    STORE
        .database
        .write(
            Sql.parse(
                """
                WITH room AS (UPDATE rooms SET last_rev = last_rev + 1 WHERE room_id = :id)
                UPDATE messages SET content = 'corrected' WHERE room_id = :id
                """))
        .set("id", room.id())
        .update();

    read(MIDDLE, false);
  }

  @Test
  @Tag("postgres-only")
  void shouldNotListChangesThatMayBeIncomplete() {
    room.change(2, new Change.Delete());
    room.change(1, new Change.Delete());
    RoomVersion version = room.membership().version();

    assertThat(STORE.changes.listChangedSeqs(room.id(), 0, version, 2)).contains(List.of(2L, 1L));
    assertThat(STORE.changes.listChangedSeqs(room.id(), 0, version, 1)).isEmpty();
    room.expireAll();
    assertThat(STORE.changes.listChangedSeqs(room.id(), 0, version, 100)).isEmpty();
  }
}
