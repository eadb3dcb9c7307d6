package io.kodama.model;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A poll with its current results. The question is the content of its message. A user's
 * <i>choices</i> are a bit set in which bit {@code i} stands for option {@code i}.
 */
public record Poll(List<Option> options, boolean multiple, boolean anonymous, boolean closed) {
  public static final int MAX_OPTIONS = 20;
  public static final int MAX_OPTION_CODE_POINTS = 100;

  /**
   * @param userIds the last three voters, most recent first; empty in an anonymous poll
   * @param mine whether the reader chose it; null if not specified
   */
  public record Option(String text, long count, List<UserId> userIds, @Nullable Boolean mine) {}

  /** Creates an open poll without votes. */
  public static Poll of(List<String> texts, boolean multiple, boolean anonymous) {
    return new Poll(
        texts.stream().map(text -> new Option(text, 0, List.of(), null)).toList(),
        multiple,
        anonymous,
        false);
  }

  public static boolean isChosen(int choices, int index) {
    return (choices & (1 << index)) != 0;
  }

  /** Returns true if the number of options and their texts are within the limits. */
  public boolean isValid() {
    return options.size() >= 2
        && options.size() <= MAX_OPTIONS
        && options.stream().map(Option::text).allMatch(Poll::isValidOption);
  }

  private static boolean isValidOption(String text) {
    return MessageText.check(null, text) == MessageText.Check.OK
        && !VisibleText.isBlank(text)
        && text.codePointCount(0, text.length()) <= MAX_OPTION_CODE_POINTS;
  }

  public Poll asClosed() {
    return new Poll(options, multiple, anonymous, true);
  }

  /** Replaces a user's choices. The store refills the voter lists that become too short. */
  public Poll withVote(UserId user, int before, int after) {
    return mapOptions(
        (index, option) -> {
          int added = isChosen(after, index) ? 1 : 0;
          int removed = isChosen(before, index) ? 1 : 0;
          List<UserId> voters = new ArrayList<>(option.userIds);
          voters.remove(user);
          if (added > 0 && !anonymous) {
            voters.addFirst(user);
          }
          return new Option(
              option.text,
              option.count + added - removed,
              voters.stream().limit(Reaction.MAX_LISTED_USERS).toList(),
              null);
        });
  }

  public Poll withVoters(int optionIndex, List<UserId> voters) {
    return mapOptions(
        (index, option) ->
            index == optionIndex ? new Option(option.text, option.count, voters, null) : option);
  }

  /** Returns a copy personalized for a reader with these choices. */
  public Poll withMine(int choices) {
    return mapOptions(
        (index, option) ->
            new Option(option.text, option.count, option.userIds, isChosen(choices, index)));
  }

  private Poll mapOptions(BiFunction<Integer, Option, Option> change) {
    return new Poll(
        IntStream.range(0, options.size()).mapToObj(i -> change.apply(i, options.get(i))).toList(),
        multiple,
        anonymous,
        closed);
  }
}
