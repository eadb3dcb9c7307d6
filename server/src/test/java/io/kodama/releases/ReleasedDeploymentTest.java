package io.kodama.releases;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/**
 * Checks that the released deployment interface still exists: the environment variables of scripts
 * and containers, the Compose services, profiles and volumes, and the Helm chart values.
 */
class ReleasedDeploymentTest {

  private static final Path ROOT = Path.of("..");

  private static final List<String> READERS =
      List.of(
          "kodama",
          "deploy/image/kodama",
          "deploy/package/command",
          "deploy/package/kodama-relay.service",
          "deploy/coturn/start.sh",
          "deploy/compose/compose.yaml",
          "deploy/postgres/roles.sql",
          "deploy/redis/start.sh");

  private static final Pattern VARIABLE =
      Pattern.compile(
          "\\$\\{?((?:KODAMA|CHROMIUM|JAVA_HOME|GRAFANA|PROMETHEUS|RELAY)[A-Z_]*)(?::-([^}$]+)})?");

  @Test
  void shouldKeepAllEnvironmentVariables() throws IOException {
    SortedMap<String, List<String>> files = new TreeMap<>();
    for (String file : READERS) {
      TreeSet<String> variables = new TreeSet<>();
      VARIABLE
          .matcher(Files.readString(ROOT.resolve(file)))
          .results()
          .forEach(
              found -> {
                variables.add(found.group(1));
                if (found.group(2) != null) {
                  variables.add(found.group(1) + ", else " + found.group(2));
                }
              });
      files.put(file, new ArrayList<>(variables));
    }

    CompatibilityList.assertCompatible("environment.txt", files, CompatibilityList.SAME_LINES);
  }

  @Test
  void shouldKeepAllServicesVolumesAndHelmValues() throws IOException {
    SortedMap<String, List<String>> files = new TreeMap<>();
    Map<?, ?> compose = yaml("deploy/compose/compose.yaml");
    for (String part : List.of("services", "volumes")) {
      files.put("compose " + part, names(Objects.requireNonNull(compose.get(part))));
    }
    files.put(
        "compose profiles",
        new ObjectMapper()
            .valueToTree(compose).findValues("profiles").stream()
                .flatMap(JsonNode::valueStream)
                .map(JsonNode::asText)
                .filter(profile -> !profile.isEmpty())
                .distinct()
                .sorted()
                .toList());
    List<String> values = new ArrayList<>();
    flatten("", yaml("deploy/helm/values.yaml"), values);
    files.put("deploy/helm/values.yaml", values);

    CompatibilityList.assertCompatible("containers.txt", files, ReleasedDeploymentTest::violations);
  }

  private static List<String> violations(String name, List<String> released, List<String> now) {
    return released.stream()
        .filter(line -> now.stream().noneMatch(l -> l.equals(line) || l.startsWith(line + ".")))
        .toList();
  }

  private static Map<?, ?> yaml(String file) throws IOException {
    try (Reader reader = Files.newBufferedReader(ROOT.resolve(file))) {
      LoaderOptions options = new LoaderOptions();
      options.setMaxAliasesForCollections(1_000);
      return new Yaml(new SafeConstructor(options)).load(reader);
    }
  }

  private static List<String> names(Object section) {
    return ((Map<?, ?>) section).keySet().stream().map(Object::toString).sorted().toList();
  }

  private static void flatten(String path, Object value, List<String> lines) {
    if (value instanceof Map<?, ?> section && !section.isEmpty()) {
      section.forEach(
          (key, inner) -> flatten(path.isEmpty() ? "" + key : path + "." + key, inner, lines));
    } else if (value instanceof Map<?, ?> || path.contains(".resources.")) {
      lines.add(
          path); // The value depends on the operator's choice or on the resources that a server
      // needs.
    } else {
      lines.add(path + ": " + (value.equals("") ? "\"\"" : value));
    }
  }
}
