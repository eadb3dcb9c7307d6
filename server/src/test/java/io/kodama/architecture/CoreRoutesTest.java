package io.kodama.architecture;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.docs.ApiSpecification;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.StringEntry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The core and the HTTP server name no route of a feature, not even in a string, where no import
 * reveals it.
 */
class CoreRoutesTest {
  private static final Path CLASSES = Path.of("target/classes/io/kodama");

  /** A path in a text, a URL or a regular expression. */
  private static final Pattern PATH = Pattern.compile("(?<![\\w/<])/(\\\\?\\.)?[a-z][\\w:{}/-]*");

  /** The routes that classes of the core and the HTTP server serve. */
  private static final Set<String> OWN_ROUTES =
      Set.of(
          "/api/v1",
          "/api/v1/",
          "/openapi",
          "/admin/events",
          "/api/v1/pictures/",
          "/pictures/:picture_id",
          "/rooms/:room_id/changes",
          "/rooms/:room_id/messages",
          "/rooms/:room_id/messages/:seq",
          "/sync",
          "/ws",
          "/health/live",
          "/health/ready",
          "/health/serving",
          "/metrics",
          "/manual",
          "/manual/",
          "/assets/",
          "/embed/",
          "/embed/assets/");

  /** The texts that only look like a route, with what they are. */
  private static final Map<String, String> OTHER_PATHS =
      Map.ofEntries(
          entry("/invite/", "a page of the web app"),
          entry("/reset/", "a page of the web app"),
          entry("/sign-in/", "a page of the web app"),
          entry("/vote", "the kind of a stored response"),
          entry("/confirmation", "the kind of a stored response"),
          entry("/api/queues/", "RabbitMQ's management API"),
          entry("/api", "RabbitMQ's management API"),
          entry("/bfnrt", "the escapes of JSON"),
          entry("/nonexistent", "a file"),
          entry("/index", "a file"),
          entry("/kodama", "a file"),
          entry("/authorize/", "a page of the web app"));

  /** The parameters, fields and words of the request handling that are also names of fields. */
  private static final Set<String> SHARED_NAMES =
      Set.of(
          "room_id",
          "user_id",
          "message_id",
          "seq",
          "limit",
          "data",
          "included",
          "username",
          "room_type",
          "buttons",
          "admins",
          "members",
          "channel",
          "direct",
          "group",
          "danger",
          "call",
          "method",
          "unknown");

  /** The fields that the resolution of external IDs reads or skips, in every operation. */
  private static final Set<String> ID_FIELDS =
      Set.of(
          "user_ids",
          "member_ids",
          "owner_id",
          "assignee_ids",
          "room_ids",
          "favorites",
          "cursors",
          "messages",
          "expected_data");

  /** The network policy admits a back-channel logout from any address, before any routing. */
  private static final Set<String> NETWORK_EXEMPTION = Set.of("/openid/", "/backchannel-logout");

  @Test
  void shouldNameOnlyItsOwnRoutes() throws IOException {
    Map<String, Path> found = new TreeMap<>();
    for (String folder : List.of("core", "platform/http")) {
      stringsIn(folder)
          .forEach((text, file) -> pathsIn(text).forEach(path -> found.put(path, file)));
    }

    assertThat(found).containsKeys(OWN_ROUTES.toArray(String[]::new));
    found.keySet().removeAll(OWN_ROUTES);
    found.keySet().removeAll(NETWORK_EXEMPTION);
    found.keySet().removeAll(OTHER_PATHS.keySet());
    assertThat(found)
        .as("Declare this on the feature's Endpoint, or list a text that is no route here")
        .isEmpty();
  }

  @Test
  void shouldNameNoFieldOfAResourceInTheRequestHandling() throws IOException {
    Set<String> fields = new TreeSet<>();
    ApiSpecification.lenient("openapi.yaml")
        .at("/components/schemas")
        .forEach(schema -> schema.path("properties").fieldNames().forEachRemaining(fields::add));
    Map<String, Path> found = stringsIn("core/rest");
    found.keySet().retainAll(fields);

    assertThat(found).containsKey("room_id");
    found.keySet().removeAll(SHARED_NAMES);
    found.keySet().removeAll(ID_FIELDS);
    assertThat(found)
        .as("Declare this on the feature's Endpoint, or list a name that all features share here")
        .isEmpty();
  }

  @Test
  void shouldFindARouteInAnyKindOfText() {
    assertThat(Stream.of("PATCH /notes", "Use PUT /notes.", "/a|/notes", "(/notes)?", "/notes"))
        .allMatch(text -> pathsIn(text).anyMatch("/notes"::equals));
    assertThat(pathsIn("application/json")).isEmpty();
  }

  /** Returns the string constants of a package and its subpackages, each with one of its files. */
  private static Map<String, Path> stringsIn(String folder) throws IOException {
    Map<String, Path> found = new TreeMap<>();
    try (Stream<Path> files = Files.walk(CLASSES.resolve(folder))) {
      for (Path file : files.filter(one -> one.toString().endsWith(".class")).toList()) {
        for (PoolEntry constant : ClassFile.of().parse(file).constantPool()) {
          if (constant instanceof StringEntry text) {
            found.put(text.stringValue(), file.getFileName());
          }
        }
      }
    }
    return found;
  }

  private static Stream<String> pathsIn(String text) {
    return PATH.matcher(text).results().map(MatchResult::group);
  }
}
