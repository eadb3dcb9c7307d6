package io.kodama.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Verifies that Nginx forwards the client address and host name. A block inherits {@code
 * proxy_set_header} directives only if it has none itself, so adding one silently drops all
 * inherited headers.
 */
class NginxConfigTest {

  private static final Pattern TOKEN =
      Pattern.compile("#[^\\n]*|\"[^\"]*\"|'[^']*'|[;{}]|[^\\s;{}]+");
  private static final Pattern NGINX_CODE_BLOCK = Pattern.compile("(?s)```nginx\\n(.*?)```");

  @Test
  void shouldForwardAllHeadersFromEveryLocation() throws IOException {
    List<String> files = new ArrayList<>();
    for (String folder : List.of("nginx", "compose/nginx")) {
      try (Stream<Path> all = Files.list(RepositoryFiles.DEPLOY.resolve(folder))) {
        all.map(RepositoryFiles::read).forEach(files::add);
      }
    }
    String manual =
        RepositoryFiles.read(RepositoryFiles.ROOT.resolve("docs/install/reverse-proxy.md"));
    NGINX_CODE_BLOCK.matcher(manual).results().map(found -> found.group(1)).forEach(files::add);

    assertThat(files).anyMatch(file -> file.contains("proxy_set_header"));
    assertThat(files).allSatisfy(file -> assertThat(droppedHeaders(file)).isEmpty());
  }

  @Test
  void shouldDetectLocationThatDropsHeaders() {
    String server =
        """
        server {
          proxy_set_header Host $http_host; # ; }
          proxy_set_header X-Forwarded-For $remote_addr;
          location = /ws {%s}
          location / { proxy_pass http://apis; }
        }
        """;
    assertThat(droppedHeaders(server.formatted(""))).isEmpty();
    assertThat(droppedHeaders(server.formatted("proxy_set_header Upgrade $http_upgrade;")))
        .containsExactly("location = /ws: Host, X-Forwarded-For");
    assertThat(droppedHeaders(server.formatted("if ($a) { proxy_set_header host \"a b\"; }")))
        .containsExactly("if ($a): X-Forwarded-For");
  }

  @Test
  void shouldAllowEnoughConnectionsForTwoFullGateways() {
    String nginx = RepositoryFiles.read(RepositoryFiles.DEPLOY.resolve("nginx/nginx.conf"));
    String settings =
        RepositoryFiles.read(RepositoryFiles.ROOT.resolve("docs/reference/settings.md"));
    int sockets = number("`limits.connections` \\| `\\w+` \\| `(\\d+)`", settings);

    int connections = number("worker_connections (\\d+);", nginx);

    assertThat(number("worker_processes (\\d+);", nginx) * connections)
        .isGreaterThanOrEqualTo(2 * 2 * sockets);
    assertThat(number("worker_rlimit_nofile (\\d+);", nginx)).isGreaterThan(connections);
  }

  private static int number(String pattern, String text) {
    Matcher found = Pattern.compile(pattern).matcher(text);
    assertThat(found.find()).as(pattern).isTrue();
    return Integer.parseInt(found.group(1));
  }

  /** Returns the blocks that drop inherited headers, with the names of those headers. */
  private static List<String> droppedHeaders(String file) {
    Deque<Block> open = new ArrayDeque<>(List.of(new Block("", Set.of())));
    List<String> found = new ArrayList<>();
    List<String> words = new ArrayList<>();
    Matcher token = TOKEN.matcher(file);
    while (token.find()) {
      Block block = Objects.requireNonNull(open.peek());
      switch (token.group()) {
        case ";" -> {
          if (words.getFirst().equals("proxy_set_header")) {
            block.own.add(words.get(1));
          }
          words.clear();
        }
        case "{" -> {
          open.push(new Block(String.join(" ", words), block.headers()));
          words.clear();
        }
        case "}" -> {
          open.pop();
          Set<String> missing = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
          missing.addAll(block.inherited);
          block.own.forEach(missing::remove);
          if (!block.own.isEmpty() && !missing.isEmpty()) {
            found.add(block.name + ": " + String.join(", ", missing));
          }
        }
        case String word when word.startsWith("#") -> {}
        case String word -> words.add(word);
      }
    }
    assertThat(open).as("blocks are closed").hasSize(1);
    return found;
  }

  /** Assumes that headers are declared before the blocks that inherit them. */
  private record Block(String name, Set<String> inherited, Set<String> own) {

    Block(String name, Set<String> inherited) {
      this(name, inherited, new LinkedHashSet<>());
    }

    Set<String> headers() {
      return own.isEmpty() ? inherited : own;
    }
  }
}
