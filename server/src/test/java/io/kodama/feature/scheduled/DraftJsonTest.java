package io.kodama.feature.scheduled;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.model.Draft;
import io.kodama.model.DraftBuilder;
import io.kodama.model.FileId;
import io.kodama.model.Placement;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class DraftJsonTest {

  /** Do not edit: a later release must read the drafts that this one saved. */
  private static final String SAVED =
      """
      {"roomId":{"value":1},"userId":{"value":2},"clientId":"00000000-0000-0000-0000-000000000003",
       "messageType":"text","content":"hello","acceptedAt":"1970-01-01T00:00:00Z","origin":null,
       "placement":{"quoteSeq":4,"threadSeq":5,"inRoom":true,"quiet":true},"fileIds":[{"value":6}],
       "buttons":[],"extras":{"groupMentions":[],"links":[],"linksRemoved":false},"imported":false}
      """;

  @Test
  void shouldReadASavedDraft() {
    Draft draft =
        new DraftBuilder(new RoomId(1), new UserId(2), "hello", Instant.EPOCH)
            .clientId(new UUID(0, 3))
            .placement(new Placement(4L, 5L, true, true))
            .fileIds(List.of(new FileId(6)))
            .build();

    assertThat(DraftJson.read(SAVED)).isEqualTo(draft);
    assertThat(DraftJson.read(DraftJson.write(draft))).isEqualTo(draft);
  }
}
