package io.kodama.media;

import io.kodama.message.Normalization;
import io.kodama.message.VisibleText;
import java.text.Normalizer;

/** Names of files as people see them and save them by: never a path, whatever was sent. */
public final class FileName {

  /** In characters; what is longer loses its middle and keeps its ending. */
  public static final int MAX_LENGTH = 200;

  private static final String NONE = "file";
  private static final String FORBIDDEN = "<>:\"/\\|?*";
  private static final int LONGEST_ENDING = 20;

  private FileName() {}

  /** The name that a file gets; composed, since a Mac sends が as two characters. */
  public static String of(String sent) {
    String composed = Normalization.of(sent, Normalizer.Form.NFC);
    String last =
        composed.substring(1 + Math.max(composed.lastIndexOf('/'), composed.lastIndexOf('\\')));
    StringBuilder kept = new StringBuilder(last.length());
    last.codePoints()
        .map(c -> FORBIDDEN.indexOf(c) >= 0 ? '_' : c)
        .filter(c -> !Character.isISOControl(c) && Character.getType(c) != Character.SURROGATE)
        .forEach(kept::appendCodePoint);
    String name = VisibleText.name(kept.toString());
    int dots = 0;
    while (name.startsWith(".", dots)) {
      dots++;
    }
    name = name.substring(dots);
    return VisibleText.isBlank(name) ? NONE : shortened(name);
  }

  private static String shortened(String name) {
    int length = name.codePointCount(0, name.length());
    if (length <= MAX_LENGTH) {
      return name;
    }
    int dot = name.lastIndexOf('.');
    String ending = dot > 0 && name.length() - dot <= LONGEST_ENDING ? name.substring(dot) : "";
    int left = MAX_LENGTH - 1 - ending.codePointCount(0, ending.length());
    return name.substring(0, name.offsetByCodePoints(0, left)) + "…" + ending;
  }
}
