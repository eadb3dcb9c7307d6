package io.kodama.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.rules.RecentMessages.State;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RecentMessagesTest {
  private final RecentMessages recent = new RecentMessages();

  private static MessageKey key(long client) {
    return new MessageKey(new RoomId(1), new UserId(2), new UUID(0, client));
  }

  @Test
  void shouldFollowTheReceipt() {
    int slot = recent.add(key(1));
    assertThat(recent.find(key(1))).isEqualTo(State.PENDING);
    recent.complete(slot, key(1), false);
    assertThat(recent.find(key(1))).isEqualTo(State.UNKNOWN);
  }

  @Test
  void shouldForgetOnlyTheOldestMessage() {
    for (int i = 0; i <= RecentMessages.CAPACITY; i++) {
      recent.complete(recent.add(key(i)), key(i), true);
    }
    assertThat(recent.find(key(0))).isEqualTo(State.UNKNOWN);
    assertThat(recent.find(key(1))).isEqualTo(State.ACCEPTED);
  }
}
