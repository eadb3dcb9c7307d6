package io.kodama.platform.http;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.EnumMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/** The forms in which a text can be sent, the smallest first. Any thread. */
public enum Compression {
  /** Browsers take it over TLS, and from their own machine. */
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

  /** Its name in {@code Content-Encoding}. */
  public String coding() {
    return coding;
  }

  /**
   * Whether a client takes it.
   *
   * @param acceptEncoding as the client sent it
   */
  public boolean isTaken(@Nullable String acceptEncoding) {
    return acceptEncoding != null && taken.matcher(acceptEncoding).find();
  }

  /** A text as {@link #GZIP} has it. */
  public static byte[] gzip(byte[] text) {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream(text.length / 4);
    try (GZIPOutputStream gzip = new GZIPOutputStream(compressed)) {
      gzip.write(text);
    } catch (IOException e) {
      throw new UncheckedIOException("memory cannot be written to", e);
    }
    return compressed.toByteArray();
  }

  /** Whether a file is only the compressed form of another one. */
  static boolean isForm(String path, Map<String, byte[]> files) {
    for (Compression one : values()) {
      if (path.endsWith(one.ending)
          && files.containsKey(path.substring(0, path.length() - one.ending.length()))) {
        return true;
      }
    }
    return false;
  }

  /** What the build made of a file. */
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
