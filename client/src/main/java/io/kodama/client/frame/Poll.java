package io.kodama.client.frame;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state of a poll. The message's content is the question. */
public record Poll(List<Option> options, boolean multiple, boolean anonymous, boolean closed) {

  public Poll {
    options = List.copyOf(options);
  }

  /**
   * @param userIds the three most recent voters, newest first; empty in an anonymous poll
   * @param mine whether the current user chose this option; null in a change that leaves it
   *     unchanged
   */
  public record Option(String text, int count, List<String> userIds, @Nullable Boolean mine) {

    public Option {
      userIds = List.copyOf(userIds);
    }
  }

  /** Fills in each absent {@code mine} from an earlier state. */
  Poll keepingMine(@Nullable Poll earlier) {
    List<Option> merged = new ArrayList<>();
    for (int i = 0; i < options.size(); i++) {
      Option option = options.get(i);
      boolean mine = option.mine != null ? option.mine : earlier != null && earlier.isMine(i);
      merged.add(new Option(option.text, option.count, option.userIds, mine));
    }
    return new Poll(merged, multiple, anonymous, closed);
  }

  private boolean isMine(int index) {
    return index < options.size() && Boolean.TRUE.equals(options.get(index).mine);
  }
}
