package io.kodama.core.api.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageSelection;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.core.store.Viewer;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.model.DraftBuilder;
import io.kodama.model.Placement;
import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Reads every kind of page after each change, and checks that its key determines its bytes. */
class PageKeyIT {

  private record Observation(PageKey key, ByteBuffer body) {}

  private static final List<Observation> OBSERVED = new ArrayList<>();
  private static final List<HistoryQuery> QUERIES =
      Stream.of(null, new MessageSelection.InRoom(), new MessageSelection.InThread(1))
          .flatMap(
              selection ->
                  Stream.of(
                      new HistoryQuery(selection, new PageRange.Newest(), null, 2),
                      new HistoryQuery(selection, new PageRange.Newest(), 1L, 2),
                      new HistoryQuery(selection, new PageRange.Before(4), null, 2),
                      new HistoryQuery(selection, new PageRange.Between(1, 4), null, 2),
                      new HistoryQuery(selection, new PageRange.After(0), null, 2),
                      new HistoryQuery(selection, new PageRange.After(Long.MAX_VALUE), null, 2)))
          .toList();

  @BeforeAll
  static void observeChanges() {
    try (StoreFixture store = new StoreFixture()) {
      TestRoom growing = TestRoom.create(store);
      for (int seq = 1; seq <= 6; seq++) {
        DraftBuilder draft =
            new DraftBuilder(growing.id(), growing.author(), "text ".repeat(300), StoreFixture.NOW);
        if (seq == 2) {
          draft.placement(new Placement(null, 1L, false, false));
        }
        store.messages.append(List.of(draft.build()));
        observe(growing, growing.viewer());
      }
      growing.change(1, new Change.React("ok", true));
      observe(growing, growing.viewer());

      TestRoom expiring = TestRoom.create(store);
      observe(growing, expiring.viewer());
      expiring.send("other");
      observe(expiring, expiring.viewer());
      expiring.change(1, new Change.Delete());
      observe(expiring, expiring.viewer());
      expiring.expireAll();
      observe(expiring, expiring.viewer());
    }
  }

  private static void observe(TestRoom room, Viewer viewer) {
    PageLoader loader =
        new PageLoader(PageLoader.readerOf(room.store().messages), room.store().changes);
    Membership member = room.membership();
    for (HistoryQuery query : QUERIES) {
      for (boolean gzip : List.of(false, true)) {
        EncodedPage page = loader.load(member, viewer, query, gzip);
        PageKey key =
            PageKey.of(member, query, RecentChanges.Log.startingAt(member.version()), gzip)
                .variantWith(page.personalized());
        OBSERVED.add(new Observation(key, ByteBuffer.wrap(page.body().bytes())));
      }
    }
  }

  /** Returns the keys that have several bodies if a field is ignored. */
  private static List<PageKey> collisionsWithout(String field) throws ReflectiveOperationException {
    Map<List<Object>, ByteBuffer> bodies = new HashMap<>();
    List<PageKey> collisions = new ArrayList<>();
    for (Observation seen : OBSERVED) {
      List<Object> values = new ArrayList<>();
      for (RecordComponent component : PageKey.class.getRecordComponents()) {
        if (!component.getName().equals(field)) {
          values.add(component.getAccessor().invoke(seen.key()));
        }
      }
      if (!bodies.computeIfAbsent(values, _ -> seen.body()).equals(seen.body())) {
        collisions.add(seen.key());
      }
    }
    return collisions;
  }

  @Test
  void shouldHaveOneBodyPerKey() throws Exception {
    assertThat(collisionsWithout("")).isEmpty();
  }

  /** {@link HistoryFailoverIT} covers the start of the primary. */
  static Stream<String> fields() {
    return Arrays.stream(PageKey.class.getRecordComponents())
        .map(RecordComponent::getName)
        .filter(name -> !name.equals("databaseInstance"));
  }

  @ParameterizedTest
  @MethodSource("fields")
  void shouldNeedEveryField(String field) throws Exception {
    assertThat(collisionsWithout(field)).isNotEmpty();
  }
}
