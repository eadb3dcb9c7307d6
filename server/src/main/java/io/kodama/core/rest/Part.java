package io.kodama.core.rest;

import java.util.Map;

/**
 * A GET endpoint whose body the caller of another one can request with {@code ?include=name}.
 *
 * @param host the response that includes the part
 * @param path the path of the included endpoint. It receives the host's path parameters, and also
 *     has them in its query, as in {@code /threads?room_id=}.
 * @param query the query of the included request
 */
public record Part(Host host, String name, String path, Map<String, String> query) {

  /** The responses that take the parameter. */
  public enum Host {
    HISTORY,
    ROOM,
    USER_STATE
  }

  public Part(Host host, String name, String path) {
    this(host, name, path, Map.of());
  }
}
