package io.kodama.core.user;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;

/** The pattern for links to external meetings, such as <code>https://meet.example/{id}</code>. */
public record MeetingUrlTemplate(String text) {
  private static final String PLACEHOLDER = "{id}";
  private static final int MAX_LENGTH = 500;

  /**
   * Parses the value of the setting. A blank text means no template.
   *
   * @throws IllegalArgumentException with a message for the administrator
   */
  public static Optional<MeetingUrlTemplate> parse(String text) {
    if (text.isBlank()) {
      return Optional.empty();
    }
    MeetingUrlTemplate template = new MeetingUrlTemplate(text.strip());
    if (template.text.length() > MAX_LENGTH
        || !text.contains(PLACEHOLDER)
        || !isWebUrl(template.expand("room"))) {
      throw new IllegalArgumentException(
          "The template must be an http or https URL of at most "
              + MAX_LENGTH
              + " characters that contains {id}, such as https://meet.example.com/{id}.");
    }
    return Optional.of(template);
  }

  /** Returns the link of one meeting, whose id consists of letters and digits. */
  public String expand(String id) {
    return text.replace(PLACEHOLDER, id);
  }

  private static boolean isWebUrl(String text) {
    try {
      URI url = new URI(text);
      return ("https".equals(url.getScheme()) || "http".equals(url.getScheme()))
          && url.getHost() != null
          && url.getUserInfo() == null;
    } catch (URISyntaxException e) {
      return false;
    }
  }
}
