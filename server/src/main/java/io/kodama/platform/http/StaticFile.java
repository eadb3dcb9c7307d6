package io.kodama.platform.http;

import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * A static file of the web app, ready to send.
 *
 * @param compressed the compressed variants, smallest first; empty if compression saves little
 * @param etag the entity tag (RFC 9110, 8.8.3), which is weak because all variants share it
 */
record StaticFile(
    Supplier<Buffer> plain, Map<Compression, Buffer> compressed, String contentType, String etag) {

  /**
   * Browsers accept compression, so a larger file is kept uncompressed only after a client has
   * needed that.
   */
  private static final int MAX_EAGER_BYTES = 8 * 1024;

  private static final Map<String, String> CONTENT_TYPES =
      Map.ofEntries(
          Map.entry("html", "text/html; charset=utf-8"),
          Map.entry("css", "text/css; charset=utf-8"),
          Map.entry("js", "text/javascript; charset=utf-8"),
          Map.entry("mjs", "text/javascript; charset=utf-8"),
          Map.entry("json", "application/json"),
          Map.entry("map", "application/json"),
          Map.entry("webmanifest", "application/manifest+json"),
          Map.entry("txt", "text/plain; charset=utf-8"),
          Map.entry("svg", "image/svg+xml"),
          Map.entry("png", "image/png"),
          Map.entry("jpg", "image/jpeg"),
          Map.entry("webp", "image/webp"),
          Map.entry("ico", "image/x-icon"),
          Map.entry("woff2", "font/woff2"),
          Map.entry("mp3", "audio/mpeg"),
          Map.entry("wasm", "application/wasm"));

  /**
   * @param variants the precompressed variants from the build. If there are none, the file is
   *     compressed here when worthwhile.
   */
  static StaticFile of(String path, byte[] bytes, Map<Compression, byte[]> variants) {
    String extension = path.substring(path.lastIndexOf('.') + 1);
    String type = CONTENT_TYPES.getOrDefault(extension, "application/octet-stream");
    Map<Compression, Buffer> compressed = new EnumMap<>(Compression.class);
    variants.forEach((compression, variant) -> compressed.put(compression, Buffer.buffer(variant)));
    byte[] gzipped = variants.isEmpty() && isText(type) ? compress(bytes) : null;
    if (gzipped != null) {
      compressed.put(Compression.GZIP, Buffer.buffer(gzipped));
    }
    return new StaticFile(
        plain(bytes, compressed.get(Compression.GZIP)), compressed, type, etagOf(bytes));
  }

  private static Supplier<Buffer> plain(byte[] bytes, @Nullable Buffer gzipped) {
    if (gzipped == null || bytes.length <= MAX_EAGER_BYTES) {
      Buffer plain = Buffer.buffer(bytes);
      return () -> plain;
    }
    AtomicReference<@Nullable Buffer> cache = new AtomicReference<>();
    return () ->
        Objects.requireNonNull(
            cache.updateAndGet(known -> known == null ? gunzip(gzipped) : known));
  }

  private static Buffer gunzip(Buffer gzipped) {
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(gzipped.getBytes()))) {
      return Buffer.buffer(in.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean isText(String type) {
    return type.startsWith("text/") || type.endsWith("json") || type.endsWith("xml");
  }

  /** Returns null if compression saves less than 10%. */
  private static byte @Nullable [] compress(byte[] bytes) {
    byte[] compressed = Compression.gzip(bytes);
    return compressed.length < bytes.length * 0.9 ? compressed : null;
  }

  private static String etagOf(byte[] bytes) {
    CRC32C checksum = new CRC32C();
    checksum.update(bytes);
    return "W/\"%x-%x\"".formatted(bytes.length, checksum.getValue());
  }
}
