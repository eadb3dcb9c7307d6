package io.kodama.bench.workday;

import java.util.List;
import java.util.SplittableRandom;

/**
 * Chooses actions and the room sizes of posts from low-discrepancy sequences. A post to 500 members
 * costs as much as hundreds of other actions, so random choices would make short phases
 * incomparable.
 */
final class EvenMix {
  private static final double GOLDEN_RATIO = (Math.sqrt(5) - 1) / 2;

  private final double pageLoadsPerAction;
  private int actions;
  private int posts;
  private int pageLoads;

  EvenMix(double pageLoadsPerAction) {
    this.pageLoadsPerAction = pageLoadsPerAction;
  }

  void act(List<WebApp> users, long dueNanos, Measurements phase, SplittableRandom random) {
    Action action = nextAction();
    int user = random.nextInt(users.size());
    if (action == Action.POST) {
      int slot = nextPostSlot();
      for (int i = 0; i < users.size() && users.get(user).shownSlot() != slot; i++) {
        user = random.nextInt(users.size());
      }
    }
    users.get(user).perform(action, dueNanos, phase, random.split());
    if (pageLoads < actions * pageLoadsPerAction) {
      pageLoads++;
      users
          .get(random.nextInt(users.size()))
          .perform(Action.LOAD_PAGE, dueNanos, phase, random.split());
    }
  }

  Action nextAction() {
    return Action.pick((++actions * GOLDEN_RATIO) % 1);
  }

  /** Never returns the slot of the channel with all users. */
  int nextPostSlot() {
    return 1 + (int) (((++posts * GOLDEN_RATIO) % 1) * (RoomLayout.ROOMS_PER_USER - 1));
  }
}
