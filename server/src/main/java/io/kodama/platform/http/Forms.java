package io.kodama.platform.http;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.codec.http.multipart.DefaultHttpDataFactory;
import io.netty.handler.codec.http.multipart.HttpData;
import io.netty.handler.codec.http.multipart.HttpPostMultipartRequestDecoder;
import io.netty.handler.codec.http.multipart.InterfaceHttpData;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/** Parses buffered forms in UTF-8. Of a repeated field, the first value counts. */
public final class Forms {
  private static final int MAX_FIELDS = 128;

  private Forms() {}

  /**
   * Parses {@code application/x-www-form-urlencoded}.
   *
   * @throws IllegalArgumentException if the form is malformed
   */
  public static Map<String, String> parseUrlEncoded(String body) {
    Map<String, String> fields = new HashMap<>();
    // The decoder would treat the "#" that curl leaves unescaped as the start of a fragment.
    new QueryStringDecoder(
            body.replace("#", "%23"), StandardCharsets.UTF_8, false, MAX_FIELDS, true)
        .parameters()
        .forEach((name, values) -> fields.put(name, values.getFirst()));
    return fields;
  }

  /**
   * Parses {@code multipart/form-data}.
   *
   * @throws IllegalArgumentException if the form is malformed
   */
  public static Map<String, String> parseMultipart(String contentType, byte[] body) {
    return parseMultipart(contentType, body, StandardCharsets.UTF_8);
  }

  /** Like {@link #parseMultipart(String, byte[])}, with values in another encoding. */
  public static Map<String, String> parseMultipart(
      String contentType, byte[] body, Charset charset) {
    var request =
        new DefaultFullHttpRequest(
            HttpVersion.HTTP_1_1, HttpMethod.POST, "/", Unpooled.wrappedBuffer(body));
    request.headers().set("Content-Type", contentType);
    try {
      var decoder =
          new HttpPostMultipartRequestDecoder(
              new DefaultHttpDataFactory(false),
              request,
              StandardCharsets.UTF_8,
              MAX_FIELDS,
              body.length);
      try {
        Map<String, String> fields = new HashMap<>();
        for (InterfaceHttpData field : decoder.getBodyHttpDatas()) {
          fields.putIfAbsent(field.getName(), ((HttpData) field).getString(charset));
        }
        return fields;
      } finally {
        decoder.destroy();
      }
    } catch (IOException | RuntimeException e) {
      // The decoder reports malformed headers with a variety of unchecked exceptions.
      throw new IllegalArgumentException("malformed multipart form", e);
    }
  }
}
