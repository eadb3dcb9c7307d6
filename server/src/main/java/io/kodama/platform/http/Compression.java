package io.kodama.platform.http;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.EnumMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/** HTTP content encodings, smallest output first. Thread-safe. */
public enum Compression {
  /** Browsers accept it over TLS and from localhost. */
  BROTLI("br", ".br"),
  GZIP("gzip", ".gz");

  private final String coding;
  private final String ending;
  private final Pattern taken;

  Compression(String coding, String ending) {
    this.coding = coding;
    this.ending = ending;
    taken =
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
  public boolean isTaken(@Nullable String acceptEncoding) {
    return acceptEncoding != null && taken.matcher(acceptEncoding).find();
  }

  /** Compresses text with {@link #GZIP}. */
  public static byte[] gzip(byte[] text) {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream(text.length / 4);
    try (GZIPOutputStream gzip = new GZIPOutputStream(compressed)) {
      gzip.write(text);
    } catch (IOException e) {
      throw new UncheckedIOException("memory cannot be written to", e);
    }
    return compressed.toByteArray();
  }

  /** Returns true if a file is a precompressed variant of another file. */
  static boolean isForm(String path, Map<String, byte[]> files) {
    for (Compression one : values()) {
      if (path.endsWith(one.ending)
          && files.containsKey(path.substring(0, path.length() - one.ending.length()))) {
        return true;
      }
    }
    return false;
  }

  /** Returns the precompressed variants that the build produced for a file. */
  static Map<Compression, byte[]> formsOf(String path, Map<String, byte[]> files) {
    Map<Compression, byte[]> forms = new EnumMap<>(Compression.class);
    for (Compression one : values()) {
      byte[] form = files.get(path + one.ending);
      if (form != null) {
        forms.put(one, form);
      }
    }
    return forms;
  }
}
