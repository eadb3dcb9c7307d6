package io.kodama.core.rest;

import java.util.Map;

/**
 * A GET endpoint whose body the caller of another one can request with {@code ?include=name}.
 *
 * @param host the path of the endpoint that takes the parameter
 * @param path the path of the included endpoint. It receives the host's path parameters, and also
 *     has them in its query, as in {@code /threads?room_id=}.
 * @param query the query of the included request
 */
public record Part(String host, String name, String path, Map<String, String> query) {

  public static final String OF_HISTORY = "/rooms/:room_id/messages";
  public static final String OF_ROOM = "/rooms/:room_id";
  public static final String OF_USER_STATE = "/users/me/state";

  public Part(String host, String name, String path) {
    this(host, name, path, Map.of());
  }
}
