package io.kodama.core.rest;

import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * Recovers the file name of a multipart form from the start of the body, because Netty's decoder
 * replaces {@code : , = ;} with spaces. Not thread-safe.
 */
final class FormFileName {

  private static final int MAX_BYTES = 8 * 1024;
  private static final Pattern PARAMETER = Pattern.compile("(?i)filename=\"([^\"\r\n]*)\"");

  private final Buffer start = Buffer.buffer();

  /** Accepts the next bytes of the body. */
  void append(Buffer bytes) {
    int count = Math.min(bytes.length(), MAX_BYTES - start.length());
    if (count > 0) {
      start.appendBytes(bytes.getBytes(0, count));
    }
  }

  /** Returns the name as it was sent, or {@code decoded} if no parameter matches it. */
  String restore(String decoded) {
    return PARAMETER
        .matcher(start.toString(StandardCharsets.UTF_8))
        .results()
        .map(match -> match.group(1))
        .filter(sent -> sent.replaceAll("[:,=;]", " ").trim().equals(decoded))
        .findFirst()
        .orElse(decoded);
  }
}
