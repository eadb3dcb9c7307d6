package io.kodama.platform.image;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/** An image format, detected from the first bytes regardless of the declared type. */
public enum ImageFormat {
  PNG("png", "\u0089PNG\r\n\u001a\n", 0),
  JPEG("jpeg", "\u00ff\u00d8\u00ff", 0),
  GIF("gif", "GIF8", 0),
  WEBP("webp", "WEBP", 8);

  /** The number of leading bytes needed for detection. */
  static final int SIGNATURE_BYTES = 12;

  /** The ImageIO format name. */
  private final String formatName;

  private final String signature;
  private final int offset;

  ImageFormat(String formatName, String signature, int offset) {
    this.formatName = formatName;
    this.signature = signature;
    this.offset = offset;
  }

  public String formatName() {
    return formatName;
  }

  public static Optional<ImageFormat> detect(byte[] bytes) {
    String head =
        new String(bytes, 0, Math.min(bytes.length, SIGNATURE_BYTES), StandardCharsets.ISO_8859_1);
    return Arrays.stream(values())
        .filter(format -> head.startsWith(format.signature, format.offset))
        .findFirst();
  }
}
