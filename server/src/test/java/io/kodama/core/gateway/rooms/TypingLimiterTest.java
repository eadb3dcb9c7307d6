package io.kodama.core.gateway.rooms;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.model.UserId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A positive number is a user who starts typing, and a negative one is that user's stop. */
class TypingLimiterTest implements TypingLimiter.Room {

  private static final int LARGE = TypingLimiter.SMALL_ROOM + 1;

  private final TypingLimiter limiter = new TypingLimiter(this);
  private final List<Integer> forwarded = new ArrayList<>();
  private int members = LARGE;
  private int lookups;
  private boolean isLoading;
  private long now = -1_000;

  @Override
  public void forward(UserId user, boolean isTyping) {
    forwarded.add((int) user.value() * (isTyping ? 1 : -1));
  }

  @Override
  public void loadSize(TypingLimiter unused) {
    lookups++;
    isLoading = true;
  }

  /** Returns what is forwarded. A lookup ends after the last indicator. */
  private List<Integer> send(int... indicators) {
    forwarded.clear();
    for (int user : indicators) {
      limiter.accept(new UserId(Math.abs(user)), user > 0, now);
    }
    if (isLoading) {
      isLoading = false;
      limiter.onSize(members, now);
    }
    return forwarded;
  }

  private void advance(Duration time) {
    now += time.toNanos();
  }

  @Test
  void shouldForwardThreeUsersPerIntervalInALargeRoom() {
    assertThat(send(1, 2, 3, 4, 5, 1, -4, -2, 6)).containsExactly(1, 2, 3, 1, -2);
    advance(Duration.ofSeconds(3));
    assertThat(send(5, 6, 1, 3)).containsExactly(1, 3);
    advance(Duration.ofSeconds(3));
    assertThat(send(-6, 5, 7, 1, 3)).containsExactly(5, 1, 3);
    assertThat(send(-1, -3, -5, -7)).containsExactly(-1, -3, -5);
    assertThat(lookups).isOne();
  }

  @Test
  void shouldEndTheIndicatorOfAUserWhoLosesTheSlot() {
    send(1, 2, 3, 4);
    advance(TypingLimiter.INTERVAL);

    assertThat(send(2, 3, 4, -1)).containsExactly(2, 3, -1, 4);
  }

  @Test
  void shouldForwardEverythingInOrderInASmallRoom() {
    members = TypingLimiter.SMALL_ROOM;

    assertThat(send(1, 2, 3, 4, -1, -4, 5, -6)).containsExactly(1, 2, 3, 4, -1, -4, 5, -6);
    advance(TypingLimiter.INTERVAL);
    assertThat(send(6, 7, 8, 9, -2)).containsExactly(6, 7, 8, 9, -2);
  }

  @Test
  void shouldNotLookUpTheSizeForThreeUsers() {
    assertThat(send(1, 2, -3, -1)).containsExactly(1, 2, -3, -1);
    advance(TypingLimiter.INTERVAL);
    assertThat(send(4, 5, 6, -2)).containsExactly(4, 5, 6, -2);
    assertThat(lookups).isZero();
  }

  @Test
  void shouldEndShownIndicatorsAfterARoomHasGrown() {
    members = TypingLimiter.SMALL_ROOM;
    send(1, 2, 3, 4, 5);
    members = LARGE;
    limiter.invalidateSize();

    assertThat(send(4, 6, -4, -5, -6)).containsExactly(-4, -5);
  }

  @Test
  void shouldNoticeThatARoomHasShrunk() {
    send(1, 2, 3, 4);
    members = 10;
    advance(TypingLimiter.SIZE_LIFETIME.plusSeconds(1));

    assertThat(send(1, 2, 3, 4)).containsExactly(1, 2, 3, 4);
  }
}
