package io.kodama.core.store;

import io.kodama.model.Button;
import io.kodama.model.Button.Style;
import io.kodama.platform.db.StringRowsJson;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a message's buttons in one column, because history pages need them with every message:
 * {@code [["take", "Take it", "primary"], …]}. An empty string means no style.
 */
public final class ButtonsJson {

  private ButtonsJson() {}

  /** Returns null if there are no buttons. */
  public static @Nullable String write(List<Button> buttons) {
    return buttons.isEmpty()
        ? null
        : StringRowsJson.write(
            buttons, button -> List.of(button.id(), button.label(), formatStyle(button.style())));
  }

  public static List<Button> read(@Nullable String text) {
    return text == null
        ? List.of()
        : StringRowsJson.read(
            text, row -> new Button(row.get(0), row.get(1), parseStyle(row.get(2))));
  }

  private static String formatStyle(@Nullable Style style) {
    return style == null ? "" : style.name().toLowerCase(Locale.ROOT);
  }

  private static @Nullable Style parseStyle(String word) {
    return word.isEmpty() ? null : Style.valueOf(word.toUpperCase(Locale.ROOT));
  }
}
