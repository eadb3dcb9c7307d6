package io.kodama.model.text;

/**
 * The invisible characters with which the web app's editor expresses what the Markdown dialect
 * would otherwise decide by context. The web app's {@code markdown/markers.ts} has the same
 * definitions.
 */
public final class InvisibleMarkers {

  /** On both sides of {@code *}, {@code **} or {@code ~~}, makes it a delimiter in any context. */
  public static final char PIN = '\u2060';

  /** Makes the next syntax character literal. */
  public static final char ESCAPE = '\u2063';

  /** After a list marker, makes the line an item even if it is empty or has no sibling. */
  public static final char ITEM = '\u2064';

  private InvisibleMarkers() {}

  /** Removes all markers, for a format that does not know them. */
  public static String strip(String text) {
    return text.replaceAll("[" + PIN + ESCAPE + ITEM + "]", "");
  }
}
