package io.kodama.platform.mail;

import java.util.regex.Pattern;

/** Keeps user-supplied text in an email from becoming a link. */
public final class EmailText {
  /**
   * Punctuation that lets an email client turn a name into a link. {@code =?} starts an encoded
   * word (RFC 2047), which the client would decode to arbitrary text in a header.
   */
  private static final Pattern LINK_PUNCTUATION =
      Pattern.compile("(?<=\\S)[.:/@\\\\。．｡](?=\\S)|(?<==)\\?");

  /** An invisible character that stops email clients from detecting a link. */
  private static final String ZERO_WIDTH_NON_JOINER = "\u200C";

  private EmailText() {}

  public static String defuseLinks(String name) {
    return LINK_PUNCTUATION
        .matcher(name)
        .replaceAll(ZERO_WIDTH_NON_JOINER + "$0" + ZERO_WIDTH_NON_JOINER);
  }
}
