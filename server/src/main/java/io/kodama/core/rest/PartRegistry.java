package io.kodama.core.rest;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * The {@linkplain Part parts} that endpoints can include. Thread-safe once all routes are added.
 */
public final class PartRegistry {

  /** A part and the endpoint that serves it. */
  record Source(Part part, Endpoint endpoint) {}

  private final RequestAuthenticator authenticator;
  private final Map<String, Endpoint> endpointsByPath = new HashMap<>();
  private final Map<Part.Host, Map<String, Source>> sourcesByHost = new EnumMap<>(Part.Host.class);

  PartRegistry(RequestAuthenticator authenticator) {
    this.authenticator = authenticator;
  }

  void add(Routes routes) {
    routes.endpoints().stream()
        .filter(endpoint -> endpoint.method().equals("GET"))
        .forEach(endpoint -> endpointsByPath.put(endpoint.path(), endpoint));
    for (Part part : routes.parts()) {
      sourcesByHost
          .computeIfAbsent(part.host(), _ -> new TreeMap<>())
          .put(part.name(), new Source(part, endpoint(part.path())));
    }
  }

  /**
   * Parses the {@code include} parameter of a request to a host endpoint. Reads no part yet.
   *
   * @param granted the permission of the host endpoint
   * @throws ApiException if a name is unknown, or the caller may not call a part's endpoint
   */
  public IncludedParts select(Part.Host host, Permission granted, ApiRequest request) {
    String names = request.queryText("include");
    Map<String, Source> selected = new LinkedHashMap<>();
    if (names != null) {
      Map<String, Source> offered = sourcesByHost.getOrDefault(host, Map.of());
      Set<Permission> checked = EnumSet.of(granted);
      for (String name : names.split(",", -1)) {
        Source source = offered.get(name);
        if (source == null) {
          throw ApiException.invalid(
              "include must be a comma-separated list of: " + String.join(", ", offered.keySet()));
        }
        Permission permission = source.endpoint().permission();
        if (checked.add(permission)) {
          authenticator.authenticate(request.headers(), permission);
        }
        selected.put(name, source);
      }
    }
    return new IncludedParts(request, selected);
  }

  private Endpoint endpoint(String path) {
    return Objects.requireNonNull(endpointsByPath.get(path), () -> "no endpoint GET " + path);
  }
}
