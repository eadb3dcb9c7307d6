package io.kodama.finding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.message.Message;
import io.kodama.message.MessageId;
import io.kodama.message.Revision;
import io.kodama.message.RoomId;
import io.kodama.message.UserId;
import io.kodama.search.Phrase;
import io.kodama.search.SearchIndex;
import io.kodama.search.SearchIndex.Hit;
import io.kodama.search.SearchIndex.Selection;
import io.kodama.search.lucene.LuceneShelf;
import io.kodama.store.MessagePlace;
import io.kodama.store.RoomHead;
import io.kodama.store.SearchStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IndexerTest {

  private static final RoomId ROOM = new RoomId(5);
  private static final RoomId OTHER = new RoomId(6);
  private static final UserId ANN = new UserId(7);

  @TempDir private Path folder;
  private final Messages store = new Messages();

  /** A store that holds what a test says. */
  private static final class Messages implements SearchStore {
    private final Map<RoomId, TreeMap<Long, Message>> rooms = new HashMap<>();
    private final Map<RoomId, Long> revs = new HashMap<>();

    synchronized void say(RoomId room, String text) {
      TreeMap<Long, Message> there = rooms.computeIfAbsent(room, _ -> new TreeMap<>());
      long seq = there.isEmpty() ? 1 : there.lastKey() + 1;
      there.put(
          seq,
          new Message(
              room,
              seq,
              new MessageId(room.value() * 1000 + seq),
              ANN,
              UUID.randomUUID(),
              "text",
              text,
              Instant.EPOCH));
    }

    NavigableMap<Long, Message> room(RoomId room) {
      return Objects.requireNonNull(rooms.get(room));
    }

    private Message at(RoomId room, long seq) {
      return Objects.requireNonNull(room(room).get(seq));
    }

    void edit(RoomId room, long seq, String text) {
      Message message = at(room, seq).edited(text, List.of(), Instant.EPOCH);
      room(room).put(seq, message.withRev(revs.merge(room, 1L, Long::sum)));
    }

    void delete(RoomId room, long seq) {
      Message message = at(room, seq).deleted();
      room(room).put(seq, message.withRev(revs.merge(room, 1L, Long::sum)));
    }

    @Override
    public long edition() {
      return 0;
    }

    @Override
    public void renewIndexes() {}

    @Override
    public synchronized Moved moved(@Nullable String mark) {
      Map<RoomId, RoomHead> heads = new HashMap<>();
      rooms.forEach(
          (room, there) ->
              heads.put(room, new RoomHead(there.lastKey(), revs.getOrDefault(room, 0L))));
      return new Moved(heads, "1");
    }

    @Override
    public synchronized List<Message> messages(Collection<Range> ranges) {
      List<Message> found = new ArrayList<>();
      for (Range range : ranges) {
        found.addAll(
            room(range.roomId()).subMap(range.after(), false, range.upTo(), true).values());
      }
      return found;
    }

    @Override
    public List<Message> changed(Collection<Range> ranges) {
      List<Message> found = new ArrayList<>();
      for (Range range : ranges) {
        for (Message message : room(range.roomId()).values()) {
          Revision revision = message.revision();
          if (revision.rev() > range.after() && revision.rev() <= range.upTo()) {
            found.add(message);
          }
        }
      }
      return found;
    }

    @Override
    public List<Place> rooms(UserId user, boolean isCompanyNamed) {
      return List.of();
    }

    @Override
    public Set<UserId> called(String name) {
      return Set.of();
    }

    @Override
    public List<Message> visible(UserId reader, List<MessagePlace> places) {
      return List.of();
    }
  }

  private static List<Long> found(SearchIndex index, String word) throws IOException {
    Selection selection =
        new Selection(
            Set.of(ROOM, OTHER),
            List.of(new Phrase(word, false)),
            List.of(),
            null,
            Set.of(),
            null,
            null,
            Set.of(),
            Set.of());
    return index.newest(selection, new MessageId(Long.MAX_VALUE), 20).stream()
        .map(Hit::messageId)
        .map(MessageId::value)
        .toList();
  }

  private void with(Work work) throws IOException {
    try (SearchIndex index = new LuceneShelf(folder).open(0);
        Indexer indexer = new Indexer(store, index, new Pace(() -> 0))) {
      indexer.work();
      work.on(index);
    }
  }

  private interface Work {
    void on(SearchIndex index) throws IOException;
  }

  @Test
  void shouldGoOnWhereItStopped() throws IOException {
    store.say(ROOM, "apple pie");
    store.say(ROOM, "apple juice");
    store.say(OTHER, "りんごのapple");
    with(index -> assertThat(found(index, "apple")).containsExactly(6001L, 5002L, 5001L));
    store.edit(ROOM, 1, "pear pie");
    store.delete(OTHER, 1);
    store.say(ROOM, "apple cake");
    with(
        index -> {
          assertThat(found(index, "apple")).containsExactly(5003L, 5002L);
          assertThat(found(index, "pear")).containsExactly(5001L);
          assertThat(index.messages()).isEqualTo(3);
        });
  }

  @Test
  void shouldFollowAStoreThatWentBack() throws IOException {
    store.say(ROOM, "plum one");
    store.say(ROOM, "plum two");
    store.say(OTHER, "plum three");
    with(index -> assertThat(found(index, "plum")).hasSize(3));
    store.rooms.remove(OTHER);
    store.room(ROOM).remove(2L);
    with(index -> assertThat(found(index, "plum")).containsExactly(5001L));
  }

  /** More than is read at once, with changes of messages that are read first or last. */
  @Test
  void shouldTakeInALongPast() throws IOException {
    int many = 6_000;
    for (int i = 1; i <= many; i++) {
      store.say(i % 3 == 0 ? OTHER : ROOM, "fig " + i);
    }
    for (long seq : new long[] {1, 2_600, 4_000}) {
      store.edit(ROOM, seq, "date " + seq);
    }
    store.delete(OTHER, 2_000);
    with(
        index -> {
          assertThat(index.messages()).isEqualTo(many - 1);
          assertThat(found(index, "date")).containsExactly(9_000L, 7_600L, 5_001L);
          assertThat(found(index, "5998")).hasSize(1);
          assertThat(found(index, "6000")).isEmpty();
        });
  }

  /** On a busy machine the index waits; but who searches finds what was said before. */
  @Test
  void shouldCatchUpForWhoeverSearches() throws IOException {
    int many = 2_000;
    for (int i = 1; i <= many; i++) {
      store.say(ROOM, "fig ".repeat(100) + i);
    }
    try (SearchIndex index = new LuceneShelf(folder).open(0);
        Indexer indexer = new Indexer(store, index, new Pace(() -> 0.9))) {
      indexer.start();
      await().until(() -> index.messages() == many);
      store.say(OTHER, "plum");
      await().pollDelay(Duration.ofMillis(200)).until(() -> true); // sees that others are busy

      indexer.searched();

      assertThat(found(index, "plum")).containsExactly(6001L);
    }
  }
}
