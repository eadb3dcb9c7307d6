package io.kodama.feature.attachments;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The text that a speech model recognized in a voice message. Exports contain its JSON form.
 *
 * @param text plain text; empty if the model found no speech
 * @param host the host of the model
 */
@JsonIgnoreProperties(value = "made_by_model", allowGetters = true)
public record Transcript(String text, String host) {

  public static final int MAX_CHARS = 256 * 1024;

  private static final int MAX_HOST_CHARS = 300;

  private static final Pattern UNSTORABLE = Pattern.compile("[\\p{Cc}\\p{Cs}&&[^\n]]");

  /** At most 1,000 chars. Ends after a sentence, else after a word, else anywhere. */
  private static final Pattern PASSAGE =
      Pattern.compile("(?s).{1,500}\\z|.{299,498}([。！？\n]|[.!?؟] )|.{299,499}[ 、，]|.{500}");

  /**
   * Replaces control characters other than line feeds with spaces.
   *
   * @throws IllegalArgumentException if the text or the host is too long
   */
  public Transcript {
    if (text.length() > MAX_CHARS || host.length() > MAX_HOST_CHARS) {
      throw new IllegalArgumentException("the transcript or its host is too long");
    }
    text = UNSTORABLE.matcher(text).replaceAll(" ").strip();
    host = UNSTORABLE.matcher(host).replaceAll(" ").strip();
  }

  /** Labels the JSON form. */
  @JsonProperty("made_by_model")
  public boolean isMadeByModel() {
    return true;
  }

  /** Splits the text for the search index. The passages concatenate to the text. */
  List<String> passages() {
    return PASSAGE.matcher(text).results().map(MatchResult::group).toList();
  }
}
