package io.kodama.feature.readreceipts;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.feature.notifications.store.Badge;
import io.kodama.feature.notifications.store.BadgeCounts;
import io.kodama.model.DraftBuilder;
import io.kodama.model.RoomId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests own messages in unread counts, and positions by time. */
class ReadingPositionsIT {

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();
  private final ApiUser bob = api.createUser();
  private final RoomId room = api.createGroup(ann, bob);
  private final String path = "/rooms/" + room;

  private void append(ApiUser author, int count, Instant time) {
    api.messages.append(
        Stream.generate(() -> new DraftBuilder(room, author.userId(), "text", time).build())
            .limit(count)
            .toList());
  }

  private int unread() {
    return ann.get(path).json().required("unread").intValue();
  }

  @ParameterizedTest
  @CsvSource({"1, 0", "2, 3", "2, 60", "40, 60", "40, 0"})
  void shouldCountOnlyMessagesOfOthers(int own, int others) {
    for (int i = 0; i < 2; i++) {
      append(ann, own, ApiFixture.now());
      if (i == 0 && others > 0) {
        append(bob, others, ApiFixture.now());
      }
    }
    assertThat(unread()).isEqualTo(others);
    assertThat(new BadgeCounts(api.database).of(Set.of(ann.userId()), ApiFixture.now()))
        .containsEntry(ann.userId(), new Badge(Math.min(1, others), 0));

    assertThat(ann.delete(path + "/messages/1").status()).isEqualTo(204);
    assertThat(unread()).as("a deleted message is subtracted once").isEqualTo(others);
    ann.post(path + "/read", Map.of("seq", 1_000));
    ann.post(path + "/unread", Map.of("seq", 1));
    assertThat(unread()).isEqualTo(others);
  }

  @Test
  void shouldStartPageAtTime() {
    append(ann, 70, Instant.parse("2024-01-01T00:00:00Z"));
    append(bob, 70, Instant.parse("2020-01-01T00:00:00Z"));
    append(ann, 70, Instant.parse("2025-01-01T00:00:00Z"));
    String from = path + "/messages?limit=1&in_room=true&from_time=";

    assertThat(
            Stream.of(2019, 2021, 2025, 2026)
                .map(
                    year ->
                        ann.get(from + year + "-01-01T00:00:00Z").fieldValues("messages", "seq")))
        .containsExactly(List.of("71"), List.of("1"), List.of("141"), List.of());
    assertThat(ann.get(from + "yesterday").status()).isEqualTo(422);
    assertThat(ann.get(from + "2020-01-01T00:00:00Z&after_seq=1").status()).isEqualTo(422);
  }
}
