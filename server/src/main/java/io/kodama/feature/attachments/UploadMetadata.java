package io.kodama.feature.attachments;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The parsed tus {@code Upload-Metadata} header: comma-separated pairs of a name and a base64
 * value, separated by a space.
 *
 * @param values the decoded values by name
 */
public record UploadMetadata(Map<String, ByteBuffer> values) {

  /** Maximum header length in characters. */
  static final int MAX_LENGTH = 4096;

  private static final Pattern NAME = Pattern.compile("[!-+\\--~]+");

  public UploadMetadata {
    values = Map.copyOf(values);
  }

  /**
   * Parses the header. Returns empty if it is malformed or too long, or if the file name is not
   * valid UTF-8.
   */
  static Optional<UploadMetadata> parse(String header) {
    Map<String, ByteBuffer> values = new HashMap<>();
    if (header.length() > MAX_LENGTH) {
      return Optional.empty();
    }
    if (header.isBlank()) {
      return Optional.of(new UploadMetadata(values));
    }
    for (String pair : header.split(",", -1)) {
      String[] parts = pair.strip().split(" ", 2);
      if (!NAME.matcher(parts[0]).matches()) {
        return Optional.empty();
      }
      try {
        byte[] value = Base64.getDecoder().decode(parts.length == 1 ? "" : parts[1].strip());
        if (values.put(parts[0], ByteBuffer.wrap(value).asReadOnlyBuffer()) != null) {
          return Optional.empty();
        }
      } catch (IllegalArgumentException e) {
        return Optional.empty();
      }
    }
    UploadMetadata metadata = new UploadMetadata(values);
    boolean isNamed = values.containsKey("filename") || values.containsKey("name");
    return isNamed && metadata.fileName().isEmpty() ? Optional.empty() : Optional.of(metadata);
  }

  /** Returns the file name as sent. Some clients use the key {@code name}. */
  Optional<String> fileName() {
    ByteBuffer name = values.getOrDefault("filename", values.get("name"));
    if (name == null) {
      return Optional.empty();
    }
    try {
      return Optional.of(StandardCharsets.UTF_8.newDecoder().decode(name.duplicate()).toString());
    } catch (CharacterCodingException e) {
      return Optional.empty();
    }
  }
}
