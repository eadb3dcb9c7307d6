package io.kodama.platform.http;

import java.util.EnumMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** HTTP content encodings, smallest output first. Thread-safe. */
public enum Compression {
  /** Browsers accept it over TLS and from localhost. */
  BROTLI("br", ".br"),
  GZIP("gzip", ".gz");

  private final String coding;
  private final String extension;
  private final Pattern acceptPattern;

  Compression(String coding, String extension) {
    this.coding = coding;
    this.extension = extension;
    acceptPattern =
        Pattern.compile(
            "(^|[,\\s])" + coding + "(?=\\s*($|[,;]))(?!\\s*;\\s*q=0(\\.0*)?\\s*(,|$))");
  }

  /** Returns the name used in {@code Content-Encoding}. */
  public String coding() {
    return coding;
  }

  /**
   * Returns true if the client accepts this encoding.
   *
   * @param acceptEncoding the header as sent by the client
   */
  public boolean isAccepted(@Nullable String acceptEncoding) {
    return acceptEncoding != null && acceptPattern.matcher(acceptEncoding).find();
  }

  /**
   * Compresses text with {@link #GZIP} at the fastest level, which takes half the default's time.
   */
  public static byte[] gzip(byte[] text) {
    return GzipEncoder.encode(text);
  }

  /** Returns true if a file is a precompressed variant of another file. */
  static boolean isVariant(String path, Map<String, byte[]> files) {
    for (Compression compression : values()) {
      if (path.endsWith(compression.extension)
          && files.containsKey(path.substring(0, path.length() - compression.extension.length()))) {
        return true;
      }
    }
    return false;
  }

  /** Returns the precompressed variants that the build produced for a file. */
  static Map<Compression, byte[]> variantsOf(String path, Map<String, byte[]> files) {
    Map<Compression, byte[]> variants = new EnumMap<>(Compression.class);
    for (Compression compression : values()) {
      byte[] variant = files.get(path + compression.extension);
      if (variant != null) {
        variants.put(compression, variant);
      }
    }
    return variants;
  }
}
