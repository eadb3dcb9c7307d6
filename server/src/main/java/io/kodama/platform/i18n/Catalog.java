package io.kodama.platform.i18n;

import com.fasterxml.jackson.databind.JsonNode;
import com.ibm.icu.text.PluralRules;
import io.kodama.model.i18n.TextKey;
import io.kodama.model.i18n.Translator;
import io.kodama.platform.runtime.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.text.Bidi;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The server's texts from one i18next JSON v4 file. A missing or empty text falls back to English.
 * Immutable.
 */
final class Catalog implements Translator {

  static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{(\\w+)}}");

  /** Plain text takes its direction from the first letter of each line. */
  private static final Pattern LINE_WITHOUT_DIRECTION =
      Pattern.compile("(?m)^(?!\\{\\{url}})(?=\\p{Graph})");

  private static final String RIGHT_TO_LEFT_MARK = Character.toString(0x200F);
  private static final String FIRST_STRONG_ISOLATE = Character.toString(0x2068);
  private static final String POP_ISOLATE = Character.toString(0x2069);

  private final Language language;
  private final Map<String, String> texts = new HashMap<>();

  Catalog(Language language, JsonNode entries) {
    this.language = language;
    entries.forEachEntry(
        (key, value) -> {
          String text = value.asText("");
          if (key.startsWith(TextKey.PREFIX) && !text.isEmpty()) {
            texts.put(
                key,
                language.isRightToLeft()
                    ? LINE_WITHOUT_DIRECTION.matcher(text).replaceAll(RIGHT_TO_LEFT_MARK)
                    : text);
          }
        });
  }

  static JsonNode readResource(String name) {
    try (InputStream in = Catalog.class.getResourceAsStream("/locales/" + name)) {
      return Json.JSON.readTree(Objects.requireNonNull(in, name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public String text(TextKey key, Object... values) {
    List<String> names = key.placeholders();
    if (values.length != names.size()) {
      throw new IllegalArgumentException(key + " requires " + names);
    }
    int count = names.indexOf("count");
    String text =
        texts.get(count < 0 ? key.key() : key.key() + "_" + pluralForm((Number) values[count]));
    if (text == null) {
      return language.equals(Languages.ENGLISH) ? key.key() : Languages.ENGLISH.text(key, values);
    }
    return PLACEHOLDER
        .matcher(text)
        .replaceAll(
            match ->
                Matcher.quoteReplacement(
                    isolate(match.group(1), values[names.indexOf(match.group(1))])));
  }

  private String pluralForm(Number count) {
    return PluralRules.forLocale(Locale.forLanguageTag(language.tag())).select(count.doubleValue());
  }

  /**
   * Keeps a value from reordering the text around it. Email clients would take the marks for a part
   * of a URL.
   */
  private String isolate(String name, Object value) {
    String text = value.toString();
    if (value instanceof Number || name.equals("url")) {
      return text;
    }
    return language.isRightToLeft() || Bidi.requiresBidi(text.toCharArray(), 0, text.length())
        ? FIRST_STRONG_ISOLATE + text + POP_ISOLATE
        : text;
  }
}
