package io.kodama.bench.workday;

import java.util.HashMap;
import java.util.Map;

/**
 * How often each case of {@link ActionScript} occurs per workday action, by the name of the case.
 */
public final class WorkdayMix {

  /** Starts the name of a case whose requests differ for a client without a cache. */
  static final String NO_CACHE = "no cache: ";

  private WorkdayMix() {}

  public static Map<String, Double> ofWebApp() {
    Map<String, Double> weights = weights("", "open room", Workday.COLD_SHARE);
    weights.put("save and delete draft", Action.POST.share() * DraftWrites.PAUSE_PROBABILITY);
    return weights;
  }

  public static Map<String, Double> withoutCache() {
    return weights(NO_CACHE, NO_CACHE + "open", Workday.STALE_SHARE);
  }

  /**
   * @param firstOpens the share of the opens that also load the room's members, pins and events
   */
  private static Map<String, Double> weights(String prefix, String open, double firstOpens) {
    Map<String, Double> weights = new HashMap<>();
    for (Action action : Action.values()) {
      double share = action.share();
      String name = action.label();
      switch (action) {
        case OPEN_ROOM -> {
          // With the rooms of RoomLayout, about half of the opens follow another member's post.
          weights.put(open + " (first time)", share * firstOpens);
          weights.put(open + " (unchanged)", share * (1 - firstOpens) / 2);
          weights.put(open + " (unread)", share * (1 - firstOpens) / 2);
        }
        case SCROLL_BACK -> {
          // An assumption: the hit rate of the page cache depends on the size of the team.
          weights.put(name + " (cached)", share / 3);
          weights.put(name, share / 3);
          weights.put(name + " (uncached)", share / 3);
        }
        case POST -> {
          double sends = share * (1 - WebApp.REPLY_SHARE);
          weights.put("type", share);
          weights.put("reply in thread", share * WebApp.REPLY_SHARE);
          // A user posts in 10 rooms of 4 members, 8 of 20, and 6 larger ones.
          weights.put("send to 4 members", sends * 10 / 24);
          weights.put(ScriptedAction.SEND, sends * 8 / 24);
          weights.put("send to 60 members", sends * 6 / 24);
        }
        case LIST_THREADS, RECONNECT -> weights.put(prefix + name, share);
        case LOAD_PAGE -> weights.put(prefix + name, Workday.PAGE_LOADS);
        case LIST_ROOMS, OPEN_THREAD, FOLLOW_PERMALINK, REACT, SEARCH, FIND_USER ->
            weights.put(name, share);
        case NOTHING, READ_ANNOUNCEMENT, BACKGROUND -> {}
      }
    }
    return weights;
  }
}
