package io.kodama.platform.media;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.tika.metadata.Metadata;
import org.apache.tika.metadata.TikaCoreProperties;
import org.apache.tika.mime.MimeTypes;
import org.jspecify.annotations.Nullable;

/** Kinds of files, known by their first bytes. Any thread. */
public final class ContentType {

  /** How many bytes of a file's beginning tell what it is. */
  public static final int BEGINNING = 64 * 1024;

  /** What nobody knows. */
  public static final String UNKNOWN = "application/octet-stream";

  /** They hold sound or film of several kinds, which their name tells apart. */
  private static final Set<String> CONTAINERS =
      Set.of("application/x-matroska", "application/ogg", "application/mp4", "video/quicktime");

  private static final Set<String> DOCUMENTS = Set.of("application/pdf", "text/plain");

  /** Browsers play some kinds only under their usual names. */
  private static final Map<String, String> USUAL =
      Map.of(
          "audio/vorbis", "audio/ogg",
          "audio/opus", "audio/ogg",
          "audio/speex", "audio/ogg",
          "video/theora", "video/ogg",
          "audio/vnd.wave", "audio/wav",
          "audio/x-aac", "audio/aac");

  /** A picture that is a program. */
  private static final String SVG = "image/svg+xml";

  private ContentType() {}

  /**
   * What a file is. Its name tells kinds apart that begin alike, such as documents of an office,
   * but makes nothing of it that a browser would open.
   *
   * @param beginning as many bytes as there are, up to {@link #BEGINNING}
   */
  public static String of(byte[] beginning, String name) {
    String known = detect(beginning, null);
    String named = detect(beginning, name);
    boolean isSafe =
        !opens(named)
            || opens(known)
            || (CONTAINERS.contains(known) && (isSound(named) || isFilm(named)));
    String type = isSafe ? named : known;
    return USUAL.getOrDefault(type, type);
  }

  private static String detect(byte[] beginning, @Nullable String name) {
    Metadata about = new Metadata();
    if (name != null) {
      // Tika parses the name as a URI, in which these characters would hide the extension.
      about.set(TikaCoreProperties.RESOURCE_NAME_KEY, name.replaceAll("[:?#]", "_"));
    }
    try {
      return MimeTypes.getDefaultMimeTypes()
          .detect(new ByteArrayInputStream(beginning), about)
          .getBaseType()
          .toString()
          .toLowerCase(Locale.ROOT);
    } catch (IOException e) {
      throw new UncheckedIOException("bytes in memory cannot fail to be read", e);
    }
  }

  /** Whether a browser may show it in place: nothing that runs. */
  public static boolean opens(String type) {
    return isPicture(type) || isSound(type) || isFilm(type) || DOCUMENTS.contains(type);
  }

  public static boolean isPicture(String type) {
    return type.startsWith("image/") && !type.equals(SVG);
  }

  public static boolean isSound(String type) {
    return type.startsWith("audio/");
  }

  public static boolean isFilm(String type) {
    return type.startsWith("video/");
  }
}
