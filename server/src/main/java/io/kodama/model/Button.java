package io.kodama.model;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A button below a message. The bot that sent the message is notified of each press.
 *
 * @param id the bot's identifier for it, unique within the message
 * @param label the visible text
 * @param style null for the default style
 */
public record Button(String id, String label, @Nullable Style style) {

  /** The maximum number of buttons per message. */
  public static final int MAX_PER_MESSAGE = 5;

  /** The maximum length of an id or label, in Unicode code points. */
  public static final int MAX_LENGTH = 64;

  /** The visual emphasis of a button. */
  public enum Style {
    /** The expected action. */
    PRIMARY(1),
    /** An irreversible action. */
    DANGER(2);

    private final int number;

    Style(int number) {
      this.number = number;
    }

    /** Returns the style for a {@link Button#styleNumber}, or null if the number is unknown. */
    public static @Nullable Style of(int number) {
      return Arrays.stream(values()).filter(one -> one.number == number).findFirst().orElse(null);
    }
  }

  /** Returns the number that represents the style between servers, or 0 for none. */
  public int styleNumber() {
    return style == null ? 0 : style.number;
  }

  /** Returns true if a message may have these buttons. */
  public static boolean areValid(List<Button> buttons) {
    return buttons.size() <= MAX_PER_MESSAGE
        && buttons.stream().allMatch(Button::isValid)
        && buttons.stream().map(Button::id).distinct().count() == buttons.size();
  }

  private boolean isValid() {
    return isValidText(id) && isValidText(label) && !VisibleText.isBlank(label);
  }

  /** Returns true if an id or label has a valid length and valid characters. */
  public static boolean isValidText(String text) {
    return !text.isEmpty()
        && text.codePointCount(0, text.length()) <= MAX_LENGTH
        && text.codePoints()
            .noneMatch(
                point ->
                    Character.isISOControl(point)
                        || Character.getType(point) == Character.SURROGATE);
  }
}
