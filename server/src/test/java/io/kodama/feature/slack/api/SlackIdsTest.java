package io.kodama.feature.slack.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.model.UserId;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SlackIdsTest {
  @Test
  void shouldRoundTripIdsOfAnySize() {
    Random random = new Random(44);
    for (int i = 0; i < 500; i++) {
      UserId user = new UserId(Math.max(1, random.nextLong() >>> random.nextInt(1, 64)));
      String id = SlackIds.user(user);
      assertThat(id).matches("U[A-Z0-9]{10,13}");
      assertThat(SlackIds.parseUser(id)).contains(user);
      assertThat(SlackIds.parseChannel(id)).isEmpty();
    }
  }

  @Test
  void shouldRejectNamesAndOtherSpellings() {
    for (String text :
        List.of(
            "",
            "GENERAL",
            "Development",
            "C0000000000",
            "C00000000001",
            "C+000000001",
            "C-000000001",
            "CZZZZZZZZZZZZZ")) {
      assertThat(SlackIds.parseChannel(text)).as(text).isEmpty();
    }
  }
}
