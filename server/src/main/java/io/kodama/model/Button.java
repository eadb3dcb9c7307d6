package io.kodama.model;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What people can press below a message; the program that sent it hears who did.
 *
 * @param id what the program knows it by, another one for each of a message
 * @param label what people read
 * @param style null for one like any
 */
public record Button(String id, String label, @Nullable Style style) {

  /** Most of a message. */
  public static final int MOST = 5;

  /** Longest id and label, in Unicode code points. */
  public static final int LONGEST = 64;

  /** How it stands out. */
  public enum Style {
    /** What people are expected to press. */
    PRIMARY(1),
    /** What cannot be taken back. */
    DANGER(2);

    private final int number;

    Style(int number) {
      this.number = number;
    }

    /** The one with a number of {@link Button#styleNumber}; null for one that is unknown here. */
    public static @Nullable Style of(int number) {
      return Arrays.stream(values()).filter(one -> one.number == number).findFirst().orElse(null);
    }
  }

  /** The style as servers tell it each other; 0 for none. */
  public int styleNumber() {
    return style == null ? 0 : style.number;
  }

  /** Whether a message may have these. */
  public static boolean areGood(List<Button> buttons) {
    return buttons.size() <= MOST
        && buttons.stream().allMatch(Button::isGood)
        && buttons.stream().map(Button::id).distinct().count() == buttons.size();
  }

  private boolean isGood() {
    return isText(id) && isText(label) && !VisibleText.isBlank(label);
  }

  private static boolean isText(String text) {
    return !text.isEmpty()
        && text.codePointCount(0, text.length()) <= LONGEST
        && text.codePoints()
            .noneMatch(
                point ->
                    Character.isISOControl(point)
                        || Character.getType(point) == Character.SURROGATE);
  }
}
