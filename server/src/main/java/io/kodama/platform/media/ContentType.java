package io.kodama.platform.media;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.tika.io.TikaInputStream;
import org.apache.tika.metadata.Metadata;
import org.apache.tika.metadata.TikaCoreProperties;
import org.apache.tika.mime.MediaType;
import org.apache.tika.mime.MimeTypes;
import org.apache.tika.parser.ParseContext;
import org.jspecify.annotations.Nullable;

/** Detects media types from a file's content. Thread-safe. */
public final class ContentType {

  /** The number of leading bytes used for detection. */
  public static final int SNIFF_LENGTH = 64 * 1024;

  /** Containers for several audio and video formats, which their signature does not distinguish. */
  private static final Set<String> CONTAINERS =
      Set.of("application/x-matroska", "application/ogg", "application/mp4", "video/quicktime");

  private static final Set<String> DOCUMENTS = Set.of("application/pdf", "text/plain");

  /** Browsers play some formats only under their common type names. */
  private static final Map<String, String> BROWSER_ALIASES =
      Map.of(
          "audio/vorbis", "audio/ogg",
          "audio/opus", "audio/ogg",
          "audio/speex", "audio/ogg",
          "video/theora", "video/ogg",
          "audio/vnd.wave", "audio/wav",
          "audio/x-aac", "audio/aac");

  /** An image format that can contain scripts. */
  private static final String SVG = "image/svg+xml";

  private ContentType() {}

  /**
   * Like {@link #of(byte[], String)}, but a WebM, Matroska, Ogg or MP4 file without a video track
   * is audio, whatever its brand or extension claims. Blocking.
   */
  public static String of(Path file, String name) throws IOException {
    String type;
    try (InputStream in = Files.newInputStream(file)) {
      type = of(in.readNBytes(SNIFF_LENGTH), name);
    }
    if (!CONTAINERS.contains(type) && !isVideo(type)) {
      return type;
    }
    try (Arena arena = Arena.ofConfined();
        FileChannel channel = FileChannel.open(file)) {
      MediaBytes bytes = new MediaBytes(channel.map(MapMode.READ_ONLY, 0, channel.size(), arena));
      return AudioTracks.audioOnlyType(bytes).orElse(type);
    }
  }

  /**
   * Detects the media type of a file. The name distinguishes formats with the same signature, such
   * as office documents, but never turns a file into a type that a browser displays inline.
   *
   * @param head the first bytes of the file, up to {@link #SNIFF_LENGTH}
   */
  public static String of(byte[] head, String name) {
    String byContent = detect(head, null);
    String byName = detect(head, name);
    boolean isSafe =
        !isSafeInline(byName)
            || isSafeInline(byContent)
            || (CONTAINERS.contains(byContent) && (isAudio(byName) || isVideo(byName)));
    String type = isSafe ? byName : byContent;
    return BROWSER_ALIASES.getOrDefault(type, type);
  }

  /** Returns the media type that the last extension of a file name claims. */
  public static String ofExtension(String name) {
    if (name.toLowerCase(Locale.ROOT).endsWith(".weba")) {
      return "audio/webm"; // Tika does not know this extension.
    }
    int dot = name.lastIndexOf('.');
    String type = detect(new byte[0], dot < 0 ? null : "file" + name.substring(dot));
    return BROWSER_ALIASES.getOrDefault(type, type);
  }

  private static String detect(byte[] head, @Nullable String name) {
    Metadata metadata = new Metadata();
    if (name != null) {
      // Tika parses the name as a URI, in which these characters would hide the extension.
      metadata.set(TikaCoreProperties.RESOURCE_NAME_KEY, name.replaceAll("[:?#]", "_"));
    }
    try (TikaInputStream in = TikaInputStream.get(head)) {
      return MimeTypes.getDefaultMimeTypes()
          .detect(in, metadata, new ParseContext())
          .getBaseType()
          .toString()
          .toLowerCase(Locale.ROOT);
    } catch (IOException e) {
      throw new UncheckedIOException("failed to read from an in-memory buffer", e);
    }
  }

  /**
   * Returns true if a browser may display the type inline. Types that can run code are excluded.
   */
  public static boolean isSafeInline(String type) {
    return isImage(type) || isAudio(type) || isVideo(type) || DOCUMENTS.contains(type);
  }

  /** Returns whether a type is a text format, such as CSV, JSON or an email. SVG is an image. */
  public static boolean isText(String type) {
    return type.startsWith("text/")
        || (!type.startsWith("image/") && isKindOf(type, MediaType.TEXT_PLAIN));
  }

  /** Returns whether a type is a ZIP-based format of Microsoft Office, such as .docx or .xlsx. */
  public static boolean isOfficeOpenXml(String type) {
    return isKindOf(type, MediaType.application("x-tika-ooxml"));
  }

  private static boolean isKindOf(String type, MediaType family) {
    return MimeTypes.getDefaultMimeTypes().getMediaTypeRegistry().isInstanceOf(type, family);
  }

  public static boolean isImage(String type) {
    return type.startsWith("image/") && !type.equals(SVG);
  }

  public static boolean isAudio(String type) {
    return type.startsWith("audio/");
  }

  public static boolean isVideo(String type) {
    return type.startsWith("video/");
  }
}
