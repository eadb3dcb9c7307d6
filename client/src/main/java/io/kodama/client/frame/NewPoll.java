package io.kodama.client.frame;

import java.util.List;

/**
 * A poll to send with {@link NewPost#withPoll}.
 *
 * @param options 2 to 20 options of 1 to 100 characters
 * @param multiple whether a user can choose several options
 * @param anonymous whether to hide the voters
 */
public record NewPoll(List<String> options, boolean multiple, boolean anonymous) {

  /**
   * @throws IllegalArgumentException if the number or length of the options is out of range
   */
  public NewPoll {
    options = List.copyOf(options);
    if (options.size() < 2
        || options.size() > 20
        || options.stream().anyMatch(text -> !isValid(text))) {
      throw new IllegalArgumentException("A poll needs 2 to 20 options of 1 to 100 characters");
    }
  }

  /** An unpaired surrogate is not a character, and would arrive altered. */
  private static boolean isValid(String option) {
    return option.matches("\\P{Cs}{1,100}");
  }

  /** Returns a single-choice poll whose voters are visible. */
  public static NewPoll of(String... options) {
    return new NewPoll(List.of(options), false, false);
  }
}
