package io.kodama.client.http;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Builds a path with query parameters, omitting null values. */
final class QueryBuilder {

  private final String path;
  private final StringJoiner pairs = new StringJoiner("&");

  QueryBuilder(String path) {
    this.path = path;
  }

  QueryBuilder with(String name, @Nullable Object value) {
    if (value != null) {
      pairs.add(name + "=" + encode(value.toString()));
    }
    return this;
  }

  static String encode(String value) {
    return URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20");
  }

  @Override
  public String toString() {
    return pairs.length() == 0 ? path : path + "?" + pairs;
  }
}
