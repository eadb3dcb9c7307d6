package io.kodama.feature.integrations.incoming;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.core.rest.ApiException;
import java.util.regex.Pattern;

/**
 * Reads the fields of a GitHub event by JSON pointer. A field of the wrong type counts as missing.
 * All methods except {@link #raw} return {@linkplain LiteralMarkdown Markdown that is safe to
 * post}.
 */
record GitHubPayload(JsonNode json) {

  private static final int MAX_LOGIN_LENGTH = 50;
  private static final int MAX_NAME_LENGTH = 100;
  private static final int MAX_TITLE_LENGTH = 120;
  private static final int MAX_EXCERPT_LENGTH = 200;

  /** GitHub does not display these, and bots start their comments with one. */
  private static final Pattern HTML_COMMENT = Pattern.compile("(?s)<!--.*?(?:-->|\\z)");

  /** Returns a string as it was sent, or an empty string. Never post it. */
  String raw(String pointer) {
    JsonNode field = json.at(pointer);
    return field.isTextual() ? field.textValue() : "";
  }

  boolean is(String pointer) {
    return json.at(pointer).booleanValue();
  }

  /** Returns the login of the user who caused the event. */
  String actor() {
    String login = LiteralMarkdown.text(raw("/sender/login"), MAX_LOGIN_LENGTH);
    return login.isEmpty() ? "An unknown user" : login;
  }

  /**
   * Returns the repository as {@code owner/name}.
   *
   * @throws ApiException if the event has none
   */
  String repository() {
    return required(name("/repository/full_name"), "/repository/full_name");
  }

  /** Returns a name that can be the label of a link, or an empty string. */
  String name(String pointer) {
    return LiteralMarkdown.label(raw(pointer), MAX_NAME_LENGTH);
  }

  /**
   * Returns the name of a branch or a tag as code.
   *
   * @throws ApiException if the event has none
   */
  String ref(String pointer) {
    String name = raw(pointer).replaceFirst("^refs/(?:heads|tags)/", "");
    return required(LiteralMarkdown.code(name, MAX_NAME_LENGTH), pointer);
  }

  /** Returns a number such as {@code #12}, or an empty string. */
  String number(String pointer) {
    JsonNode field = json.at(pointer);
    return field.isInt() ? "#" + field.intValue() : "";
  }

  /** Returns a colon and a title, or an empty string. */
  String title(String pointer) {
    String title = LiteralMarkdown.text(raw(pointer), MAX_TITLE_LENGTH);
    return title.isEmpty() ? "" : ": " + title;
  }

  /** Returns the start of a comment without the text that it quotes, or an empty string. */
  String excerpt(String pointer) {
    String body =
        HTML_COMMENT
            .matcher(raw(pointer))
            .replaceAll("")
            .lines()
            .filter(line -> !line.startsWith(">"))
            .collect(joining(" "));
    return LiteralMarkdown.text(body, MAX_EXCERPT_LENGTH);
  }

  /** Links a label to the URL in a field, or to the repository if the field is empty. */
  String link(String label, String pointer) {
    String url = raw(pointer);
    return LiteralMarkdown.link(label, url.isEmpty() ? raw("/repository/html_url") : url);
  }

  private static String required(String value, String pointer) {
    if (value.isEmpty()) {
      throw ApiException.invalid(
          "The GitHub event has no text in %s. Send the payload as GitHub created it."
              .formatted(pointer.substring(1).replace('/', '.')));
    }
    return value;
  }
}
