package io.kodama.feature.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.RoomHead;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.feature.search.index.IndexCheckpoints.Checkpoint;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.jobs.TestJobs;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class IndexBatchReaderIT {
  private static final int COUNT = 30;

  @AutoClose private final StoreFixture store = new StoreFixture();

  @Test
  void shouldReadLargeMessagesInSmallerBatchesWithoutSkippingAny() {
    UserId user = store.user();
    RoomId room = store.group(List.of(user));
    store.messages.append(
        Stream.generate(() -> StoreFixture.draft(room, user, "\1".repeat(32_000)))
            .limit(COUNT)
            .toList());
    var pending = new IndexBatchReader.PendingRange(new Checkpoint(0, 0), new RoomHead(COUNT, 0));
    var reader =
        new IndexBatchReader(
            new PostgresSearchStore(store.database), TestJobs.unguarded(), Map.of(room, pending));
    List<Long> seqs = new ArrayList<>();

    while (reader.hasNext()) {
      var batch = reader.next();
      batch.messages().stream().map(Message::seq).forEach(seqs::add);
      assertThat(batch.messages().size()).isLessThan(COUNT);
      assertThat(batch.messageRanges().getLast().upTo()).isEqualTo(seqs.getLast());
    }

    assertThat(seqs).hasSize(COUNT).isSorted().doesNotHaveDuplicates();
  }
}
