package io.kodama.platform.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that the servers' Redis user has exactly the permissions that the scripts and adapters
 * need. The adapter tests authenticate as that user, which shows that the permissions suffice.
 */
class RedisAclTest {

  private static final Path START = Path.of("..", "deploy", "redis", "start.sh");
  private static final Path SCRIPTS = Path.of("src", "main", "resources", "lua");
  private static final Path CODE = Path.of("src", "main", "java", "io", "kodama");

  private static final Pattern RIGHTS = Pattern.compile("(?s)\ncommands='([^']*)'");
  private static final Pattern CALL = Pattern.compile("redis\\.call\\('(\\w+)'(?:, '(NUMSUB)')?");
  private static final Pattern COMMAND = Pattern.compile("\\.(\\w+)\\(");

  @Test
  void shouldGrantExactlyTheCommandsInUse() throws IOException {
    Matcher rights = RIGHTS.matcher(Files.readString(START));
    assertThat(rights.find()).isTrue();
    Set<String> granted = new TreeSet<>(Arrays.asList(rights.group(1).trim().split("\\s+")));

    Set<String> used = new TreeSet<>();
    for (String script : texts(SCRIPTS, ".lua")) {
      CALL.matcher(script)
          .results()
          .map(call -> call.group(1) + (call.group(2) == null ? "" : "|" + call.group(2)))
          .forEach(command -> used.add(command.toLowerCase(Locale.ROOT)));
    }
    assertThat(used).as("deploy/redis/start.sh must grant these").isSubsetOf(granted);

    String adapters = String.join("\n", texts(CODE, ".java"));
    Set<String> called = new TreeSet<>(used);
    COMMAND.matcher(adapters).results().map(call -> call.group(1)).forEach(called::add);
    // Lettuce sends these automatically.
    called.addAll(Set.of("ping", "select", "asking", "cluster|nodes", "cluster|myid"));
    assertThat(granted).as("deploy/redis/start.sh must grant no more").isSubsetOf(called);
  }

  private static List<String> texts(Path folder, String ending) throws IOException {
    try (Stream<Path> walk = Files.walk(folder)) {
      List<Path> files = walk.filter(file -> file.toString().endsWith(ending)).toList();
      assertThat(files).isNotEmpty();
      return files.stream().map(RedisAclTest::text).toList();
    }
  }

  private static String text(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
