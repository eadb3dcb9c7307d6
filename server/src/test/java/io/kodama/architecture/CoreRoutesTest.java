package io.kodama.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.StringEntry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The core names no route of a feature, not even in a string, where no import reveals it. */
class CoreRoutesTest {
  private static final Path CORE = Path.of("target/classes/io/kodama/core");

  /** A path in a text, a URL or a regular expression. */
  private static final Pattern PATH = Pattern.compile("(?<![\\w/<])/(\\\\?\\.)?[a-z][\\w:{}/-]*");

  /** The routes that classes of the core serve. */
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
          "/sync");

  /** The texts that only look like a route, with what they are. */
  private static final Map<String, String> OTHER_PATHS =
      Map.of(
          "/invite/", "a page of the web app",
          "/reset/", "a page of the web app",
          "/sign-in/", "a page of the web app",
          "/vote", "the kind of a stored response",
          "/confirmation", "the kind of a stored response",
          "/api/queues/", "RabbitMQ's management API",
          "/api", "RabbitMQ's management API",
          "/owner/user_id", "a JSON pointer",
          "/bfnrt", "the escapes of JSON",
          "/nonexistent", "a file");

  @Test
  void shouldNameOnlyItsOwnRoutes() throws IOException {
    Map<String, Path> found = new TreeMap<>();
    try (Stream<Path> files = Files.walk(CORE)) {
      for (Path file : files.filter(one -> one.toString().endsWith(".class")).toList()) {
        for (PoolEntry constant : ClassFile.of().parse(file).constantPool()) {
          if (constant instanceof StringEntry text) {
            pathsIn(text.stringValue()).forEach(path -> found.put(path, file.getFileName()));
          }
        }
      }
    }

    assertThat(found).containsKeys(OWN_ROUTES.toArray(String[]::new));
    found.keySet().removeAll(OWN_ROUTES);
    found.keySet().removeAll(OTHER_PATHS.keySet());
    assertThat(found)
        .as("Declare this on the feature's Endpoint, or list a text that is no route here")
        .isEmpty();
  }

  @Test
  void shouldFindARouteInAnyKindOfText() {
    assertThat(Stream.of("PATCH /notes", "Use PUT /notes.", "/a|/notes", "(/notes)?", "/notes"))
        .allMatch(text -> pathsIn(text).anyMatch("/notes"::equals));
    assertThat(pathsIn("application/json")).isEmpty();
  }

  private static Stream<String> pathsIn(String text) {
    return PATH.matcher(text).results().map(MatchResult::group);
  }
}
