package io.kodama.feature.search.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.MessagePosition;
import io.kodama.feature.search.index.AuthorName;
import io.kodama.feature.search.index.CloseHits;
import io.kodama.feature.search.index.CloseHits.CloseHit;
import io.kodama.feature.search.index.CloseHits.Context;
import io.kodama.feature.search.index.CloseHits.Passage;
import io.kodama.feature.search.index.Highlights;
import io.kodama.feature.search.index.HitQuery;
import io.kodama.feature.search.index.HitReply;
import io.kodama.feature.search.index.Phrase;
import io.kodama.feature.search.index.SearchIndex.Criteria;
import io.kodama.feature.search.index.SearchIndex.Hit;
import io.kodama.feature.search.index.SearchIndex.Subset;
import io.kodama.feature.search.index.SearchQuery.Kind;
import io.kodama.model.MessageId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.runtime.Json;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Pins the format that servers of different versions exchange. */
class RelayCodecTest {

  @Test
  void shouldKeepQueryFormat() throws IOException {
    var criteria =
        new Criteria(
            Set.of(new RoomId(1)),
            List.of(new Phrase("花見", true)),
            List.of(),
            null,
            Set.of(new UserId(2)),
            Instant.EPOCH,
            null,
            Set.of(Kind.LINK),
            Set.of(),
            null);
    assertFormat(
        HitQuery.best(List.of(criteria), new MessageId(Long.MAX_VALUE), 3, 4),
        """
        {"selections": [{"rooms": [{"value": 1}], "phrases": [{"text": "花見", "mode": "QUOTED"}],
          "excluded": [], "from": null, "not_from": [{"value": 2}], "start": "1970-01-01T00:00:00Z",
          "end": null, "has": ["LINK"], "has_not": []}],
         "by_relevance": true, "bound": {"value": 9223372036854775807}, "bound_millis": null, "skip": 3, "limit": 4}
        """);
  }

  @Test
  void shouldKeepReplyFormat() throws IOException {
    assertFormat(
        new HitReply(List.of(new Hit(new RoomId(1), 2, new MessageId(3), 4L, null)), true, null),
        """
        {"hits": [{"room_id": {"value": 1}, "seq": 2, "message_id": {"value": 3}, "millis": 4}], "complete": true}
        """);
  }

  @Test
  void shouldKeepTheFormatOfCloseMatches() throws IOException {
    var position = new MessagePosition(new RoomId(1), 2);
    var subset = new Subset(Set.of(position), Set.of(), true);
    var criteria =
        new Criteria(
            Set.of(), List.of(), List.of(), null, Set.of(), null, null, Set.of(), Set.of(), subset);
    var hit = new CloseHit(position, new MessageId(3), List.of(new Passage(4, 5)), true, null);

    assertFormat(
        HitQuery.close(criteria, new HitQuery.Close(false, Set.of(new MessageId(3)), null), 4),
        """
        {"selections": [{"rooms": [], "phrases": [], "excluded": [], "from": null, "not_from": [], "start": null, "end": null,
          "has": [], "has_not": [], "subset": {"only": [{"room_id": {"value": 1}, "seq": 2}], "except": [], "in_thread": true}}],
         "by_relevance": false, "bound": {"value": 9223372036854775807}, "bound_millis": null, "skip": 0, "limit": 4,
         "close": {"files_only": false, "skipped": [{"value": 3}]}}
        """);
    assertFormat(
        new HitReply(
            List.of(),
            true,
            new CloseHits(List.of(hit), new Highlights(Set.of("wi fi"), Set.of("花見")))),
        """
        {"hits": [], "complete": true, "close": {
          "hits": [{"position": {"room_id": {"value": 1}, "seq": 2}, "message_id": {"value": 3}, "passages": [{"file": 4, "number": 5}],
            "needs_files": true}],
          "highlights": {"words": ["wi fi"], "fragments": ["花見"]}}}
        """);
  }

  @Test
  void shouldKeepTheFormatOfNamesAndContext() throws IOException {
    var name = new AuthorName("Mei", 0, 5, true, Set.of(new UserId(1)));
    var position = new MessagePosition(new RoomId(1), 2);

    assertFormat(
        new HitQuery.Close(false, Set.of(), List.of(name)),
        """
        {"files_only": false, "skipped": [], "names": [{"name": "Mei", "from": 0, "to": 5, "marked": true, "users": [{"value": 1}]}]}
        """);
    assertFormat(
        new CloseHit(position, new MessageId(3), List.of(), false, new Context(1, true, true)),
        """
        {"position": {"room_id": {"value": 1}, "seq": 2}, "message_id": {"value": 3}, "passages": [], "needs_files": false,
         "context": {"seq": 1, "needed": true, "must_be_question": true}}
        """);
  }

  private static void assertFormat(Record message, String json) throws IOException {
    byte[] encoded = RelayCodec.encode(message);
    Record decoded = RelayCodec.decode(encoded, message.getClass());
    assertThat(Json.JSON.readTree(encoded)).isEqualTo(Json.JSON.readTree(json));
    assertThat(decoded).isEqualTo(message);
  }
}
