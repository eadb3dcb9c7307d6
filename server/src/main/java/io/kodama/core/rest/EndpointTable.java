package io.kodama.core.rest;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the endpoint of a request in a tree of path segments. The router of Vert.x would try one
 * regular expression per endpoint. A literal segment takes precedence over a parameter. Immutable
 * after construction.
 */
final class EndpointTable {
  /** The result of a lookup. */
  sealed interface Match {
    /**
     * @param parameters the decoded path parameters by name
     */
    record Found(Endpoint endpoint, Map<String, String> parameters) implements Match {}

    /**
     * @param allowHeader the methods of the path, in the format of the {@code Allow} header
     */
    record OtherMethod(String allowHeader) implements Match {}

    record NotFound() implements Match {}
  }

  private record Route(Endpoint endpoint, List<String> segments) {}

  private static final class Node {
    final Map<String, Node> literals = new HashMap<>();
    final Map<String, Route> methods = new LinkedHashMap<>();
    @Nullable Node parameter;

    Node child(String segment) {
      if (!segment.startsWith(":")) {
        return literals.computeIfAbsent(segment, _ -> new Node());
      }
      if (parameter == null) {
        parameter = new Node();
      }
      return parameter;
    }
  }

  private final Node root = new Node();

  /**
   * @param base the prefix of all paths
   */
  EndpointTable(String base, List<Endpoint> endpoints) {
    for (Endpoint endpoint : endpoints) {
      Route route = new Route(endpoint, List.of(split(base + endpoint.path())));
      Node node = root;
      for (String segment : route.segments()) {
        node = node.child(segment);
      }
      node.methods.putIfAbsent(endpoint.method(), route);
      if (endpoint.method().equals("GET")) {
        node.methods.putIfAbsent("HEAD", route); // RFC 9110, 9.3.2
      }
    }
  }

  /**
   * Looks up a request. A trailing slash is ignored.
   *
   * @param path normalized, and still percent-encoded
   * @throws IllegalArgumentException if a parameter has a malformed percent-encoding
   */
  Match find(String method, String path) {
    String[] segments = split(path);
    List<Node> matches = new ArrayList<>(2);
    collect(root, segments, 0, matches);
    for (Node node : matches) {
      Route route = node.methods.get(method);
      if (route != null) {
        return new Match.Found(route.endpoint(), parameters(route, segments));
      }
    }
    return matches.isEmpty()
        ? new Match.NotFound()
        : new Match.OtherMethod(String.join(", ", matches.getFirst().methods.keySet()));
  }

  private static String[] split(String path) {
    return (path.endsWith("/") ? path.substring(0, path.length() - 1) : path).split("/", -1);
  }

  private static void collect(@Nullable Node node, String[] segments, int at, List<Node> matches) {
    if (node == null) {
      return;
    }
    if (at < segments.length) {
      collect(node.literals.get(segments[at]), segments, at + 1, matches);
      collect(node.parameter, segments, at + 1, matches);
    } else if (!node.methods.isEmpty()) {
      matches.add(node);
    }
  }

  private static Map<String, String> parameters(Route route, String[] segments) {
    Map<String, String> parameters = new HashMap<>();
    for (int i = 0; i < segments.length; i++) {
      String pattern = route.segments().get(i);
      if (pattern.startsWith(":")) {
        // In a path, a plus sign is not a space.
        String value = URLDecoder.decode(segments[i].replace("+", "%2B"), StandardCharsets.UTF_8);
        parameters.put(pattern.substring(1), value);
      }
    }
    return parameters;
  }
}
