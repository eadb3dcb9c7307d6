package io.kodama.platform.image;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/** An image format, detected from the first bytes regardless of the declared type. */
enum Format {
  PNG("png", "\u0089PNG\r\n\u001a\n", 0),
  JPEG("jpeg", "\u00ff\u00d8\u00ff", 0),
  GIF("gif", "GIF8", 0),
  WEBP("webp", "WEBP", 8);

  /** The number of leading bytes needed for detection. */
  static final int LONGEST = 12;

  /** The ImageIO format name. */
  private final String reader;

  private final String mark;
  private final int place;

  Format(String reader, String mark, int place) {
    this.reader = reader;
    this.mark = mark;
    this.place = place;
  }

  String reader() {
    return reader;
  }

  static Optional<Format> of(byte[] bytes) {
    String beginning =
        new String(bytes, 0, Math.min(bytes.length, LONGEST), StandardCharsets.ISO_8859_1);
    return Arrays.stream(values())
        .filter(format -> beginning.startsWith(format.mark, format.place))
        .findFirst();
  }
}
