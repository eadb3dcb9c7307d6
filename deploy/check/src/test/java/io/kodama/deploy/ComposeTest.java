package io.kodama.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the Compose file for the properties that its comments describe. The {@code containers}
 * script runs it.
 */
class ComposeTest {

  private static final Path FOLDER = RepositoryFiles.DEPLOY.resolve("compose");
  private static final String OWNER_PASSWORD_VARIABLE = "KODAMA_DB_OWNER_PASSWORD_FILE";
  private static final Set<String> COMPOSE_VARIABLES =
      Set.of("KODAMA_BIND", "KODAMA_UI_PORT", "KODAMA_API_PORT", "KODAMA_SOCKETS");

  private final Map<String, Object> file =
      RepositoryFiles.yaml().load(RepositoryFiles.read(FOLDER.resolve("compose.yaml")));
  private final Map<String, Map<String, Object>> services = map(file.get("services"));

  @Test
  void shouldConfineEveryService() {
    assertThat(services).hasSizeGreaterThan(20);
    services.forEach(
        (name, service) -> {
          assertThat(service).as(name).containsEntry("read_only", true).containsKey("mem_limit");
          assertThat(service.get("cap_drop")).as(name).isEqualTo(List.of("ALL"));
          assertThat(service.get("user"))
              .as(name)
              .isNotNull()
              .asString()
              .doesNotMatch("(0|root).*");
          assertThat(service.get("image")).as(name).asString().matches("kodama|.+:v?\\d+\\.\\d+.*");
        });
  }

  /** A single-CPU machine rejects a higher limit, and a host may have a lower open file limit. */
  @Test
  void shouldNotRequireMoreThanOneCpuOrUlimits() {
    services.forEach(
        (name, service) -> {
          assertThat(Double.parseDouble(String.valueOf(service.getOrDefault("cpus", 1))))
              .as(name)
              .isLessThanOrEqualTo(1);
          assertThat(service).as(name).doesNotContainKey("ulimits");
        });
  }

  /**
   * With runc before 1.1.8, as in Debian 12, a tmpfs mount keeps the mode of the underlying
   * directory.
   */
  @Test
  void shouldMountTmpfsOnlyOnWorldWritableDirectories() {
    Set<String> open =
        Set.of("/tmp:mode=1777", "/tmp:mode=1777,exec", "/var/run/postgresql:mode=1777");
    services.forEach(
        (name, service) -> {
          for (String folder : strings(service.get("tmpfs"))) {
            assertThat(folder).as(name).matches(f -> open.contains(f) || f.equals("/data"));
          }
          if (strings(service.get("tmpfs")).contains("/data")) {
            assertThat(service).as(name).containsEntry("working_dir", "/tmp");
          }
        });
  }

  @Test
  void shouldKeepPasswordsInFiles() {
    services.forEach(
        (name, service) ->
            assertThat(this.<Object>map(service.get("environment")))
                .as(name)
                .allSatisfy(
                    (key, value) -> {
                      if (key.matches(".*(PASS|SECRET|KEY).*")) {
                        assertThat(defaultOf(value)).startsWith("/");
                      }
                    }));
  }

  @Test
  void shouldMountOnlyExistingFilesAndVolumes() {
    Collection<String> volumes = this.<Object>map(file.get("volumes")).keySet();
    services.forEach(
        (name, service) -> {
          for (String mount : strings(service.get("volumes"))) {
            String source = mount.substring(0, mount.indexOf(':'));
            if (source.startsWith(".")) {
              assertThat(Files.exists(FOLDER.resolve(source))).as(name + ": " + source).isTrue();
            } else {
              assertThat(volumes).as(name).contains(source);
            }
          }
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"full", "small"})
  void shouldIncludeAllDependenciesInProfile(String profile) {
    Map<String, Map<String, Object>> started =
        services.entrySet().stream()
            .filter(service -> strings(service.getValue().get("profiles")).contains(profile))
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    started.forEach(
        (name, service) ->
            this.<Map<String, Object>>map(service.get("depends_on"))
                .forEach(
                    (other, how) -> {
                      if (!Boolean.FALSE.equals(how.get("required"))) {
                        assertThat(started).as(name).containsKey(other);
                      }
                    }));
    for (String role : List.of("gateway", "api", "worker", "push")) {
      assertThat(started.values())
          .as(role)
          .anyMatch(s -> role.equals(map(s.get("environment")).get("KODAMA_ROLES")));
    }
  }

  @Test
  void shouldKeepRelayOptionalAndOnItsOwnNetwork() {
    assertThat(service("relay"))
        .containsEntry("profiles", List.of("relay"))
        .containsEntry("networks", List.of("relay"));
    assertThat(services.values())
        .filteredOn(service -> String.valueOf(service.get("networks")).contains("relay"))
        .hasSize(1);
  }

  @Test
  void shouldStartFullProfileByDefault() {
    services.forEach(
        (name, service) -> {
          List<String> profiles = strings(service.get("profiles"));
          assertThat(profiles.contains("")).as(name).isEqualTo(profiles.contains("full"));
        });
  }

  @Test
  void shouldPassEnvFileOnlyToServers() {
    var optionalFile = List.of(Map.of("path", ".env", "required", false));
    services.forEach(
        (name, service) ->
            assertThat(service.get("env_file"))
                .as(name)
                .isEqualTo(isServer(service) ? optionalFile : null));
  }

  @Test
  void shouldGiveServersOutboundAccessAndIsolateDatabases() {
    assertThat(this.<Object>map(file.get("networks")))
        .containsEntry("inner", Map.of("internal", true))
        .containsEntry("outside", Map.of());
    services.forEach(
        (name, service) -> {
          if (!Set.of("nginx", "prometheus", "grafana", "relay").contains(name)) {
            Object networks = service.get("networks");
            Collection<String> names =
                networks instanceof Map ? map(networks).keySet() : strings(networks);
            assertThat(names)
                .as(name)
                .hasSameElementsAs(
                    isServer(service) ? List.of("inner", "outside") : List.of("inner"));
            assertThat(service).as(name).doesNotContainKeys("ports", "network_mode");
          }
        });
  }

  /** A literal in {@code environment} silently overrides the same variable in {@code .env}. */
  @Test
  void shouldDocumentEveryVariableThatEnvFileCannotChange() {
    String manual = RepositoryFiles.read(RepositoryFiles.ROOT.resolve("docs/install/docker.md"));
    assertThat(
            services.values().stream()
                .filter(this::isServer)
                .flatMap(service -> map(service.get("environment")).entrySet().stream())
                .filter(
                    variable ->
                        !String.valueOf(variable.getValue()).contains("${" + variable.getKey()))
                .map(Map.Entry::getKey))
        .isNotEmpty()
        .allMatch(name -> manual.contains("`" + name + "`"));
  }

  @Test
  void shouldShowOnlyExistingSettingsInExample() {
    String reference =
        RepositoryFiles.read(RepositoryFiles.ROOT.resolve("docs/reference/settings.md"));
    assertThat(
            Pattern.compile("KODAMA_\\w+")
                .matcher(RepositoryFiles.read(FOLDER.resolve(".env.example")))
                .results()
                .map(found -> found.group().replace("_COMPANY_", "_ID_")))
        .isNotEmpty()
        .allMatch(name -> COMPOSE_VARIABLES.contains(name) || reference.contains("`" + name + "`"));
  }

  @Test
  void shouldKeepSecretsOutOfGitAndImage() {
    assertThat(RepositoryFiles.read(FOLDER.resolve(".gitignore")).lines())
        .contains("*.env*", "/config/*");
    assertThat(
            RepositoryFiles.read(RepositoryFiles.DEPLOY.resolve("image/Dockerfile.dockerignore"))
                .lines())
        .contains("*", "**/.env*")
        .noneMatch(line -> line.matches("!deploy(/\\**|/compose.*)?"));
  }

  /** Every server variable must appear in the configuration reference. */
  @Test
  void shouldSetOnlyDocumentedVariables() {
    String documented =
        RepositoryFiles.read(RepositoryFiles.ROOT.resolve("docs/reference/settings.md"));
    Pattern secretFile = Pattern.compile("(?<=PASSWORD|TURN_SECRET|S3_(ACCESS|SECRET)_KEY)_FILE$");
    services.values().stream()
        .filter(service -> "kodama".equals(service.get("image")))
        .flatMap(service -> this.<Object>map(service.get("environment")).keySet().stream())
        .filter(name -> !name.equals("KODAMA_JAVA_OPTS")) // read by the launcher script
        .filter(name -> !COMPOSE_VARIABLES.contains(name))
        .map(name -> secretFile.matcher(name).replaceAll(""))
        .forEach(name -> assertThat(documented).contains("`" + name + "`"));
  }

  /** Verifies that the least-privilege configuration of each service is mounted. */
  @Test
  void shouldGiveServersLeastPrivilegeInServices() {
    services.forEach(
        (name, service) -> {
          List<String> volumes = strings(service.get("volumes"));
          switch (name.replaceAll("-\\d", "")) {
            case "gateway", "api", "worker", "push" -> {
              assertThat(volumes)
                  .as(name)
                  .containsExactly(
                      "keys:/data", "servers-secrets:/secrets:ro", "./config:/config:ro");
              assertThat(this.<Object>map(service.get("environment")))
                  .as(name)
                  .doesNotContainKey("KODAMA_DB_USER");
              assertThat(this.<Object>map(service.get("depends_on")).get("migrate"))
                  .as(name)
                  .isEqualTo(Map.of("condition", "service_completed_successfully"));
            }
            case "rabbitmq" ->
                assertThat(volumes)
                    .as(name)
                    .contains("../rabbitmq/kodama.conf:/etc/rabbitmq/conf.d/30-kodama.conf:ro");
            case "redis" ->
                assertThat(strings(service.get("command")))
                    .as(name)
                    .startsWith("sh", "/etc/kodama/start.sh");
            default -> {}
          }
        });
    assertThat(strings(service("postgres-1").get("volumes")))
        .contains("../postgres/roles.sql:/docker-entrypoint-initdb.d/10-roles.sql:ro");
    assertThat(this.<Object>map(service("migrate").get("environment")))
        .containsEntry("KODAMA_DB_USER", "kodama_owner");
  }

  /** Each configured password file must exist and match the password of its service. */
  @Test
  void shouldProvideMatchingPasswordFiles(@TempDir Path secrets) throws Exception {
    for (String mount : strings(service("secrets").get("volumes"))) {
      Matcher volume = Pattern.compile("(\\w+)-secrets:/secrets/\\1").matcher(mount);
      if (volume.matches()) {
        Files.createDirectory(secrets.resolve(volume.group(1)));
      }
    }
    String script = FOLDER.resolve("secrets.sh").toString();
    Process process = new ProcessBuilder("sh", script, secrets.toString()).inheritIO().start();
    assertThat(process.waitFor()).isZero();

    Map<String, Set<String>> passwords = new TreeMap<>();
    services.forEach(
        (name, service) -> {
          String mounts = String.join("\n", strings(service.get("volumes")));
          Matcher volume = Pattern.compile("(\\w+)-secrets:/secrets:ro").matcher(mounts);
          this.<Object>map(service.get("environment"))
              .forEach(
                  (variable, file) -> {
                    if (variable.matches(".*(PASSWORD|TURN_SECRET)_FILE")) {
                      assertThat(volume.find(0)).as(name).isTrue();
                      Path folder = secrets.resolve(volume.group(1));
                      String inFolder = defaultOf(file).replace("/secrets/", "");
                      String password = RepositoryFiles.read(folder.resolve(inFolder));
                      boolean owners = name.equals("migrate");
                      passwords
                          .computeIfAbsent(
                              owners ? OWNER_PASSWORD_VARIABLE : variable, _ -> new HashSet<>())
                          .add(password);
                    }
                  });
        });
    assertThat(passwords)
        .containsKeys(
            OWNER_PASSWORD_VARIABLE,
            "KODAMA_DB_PASSWORD_FILE",
            "KODAMA_REDIS_PASSWORD_FILE",
            "KODAMA_CALLS_TURN_SECRET_FILE")
        .allSatisfy((variable, all) -> assertThat(all).as(variable).hasSize(1));
    assertThat(passwords.values()).doesNotHaveDuplicates();
    assertThat(RepositoryFiles.read(secrets.resolve("s3/s3proxy.conf")))
        .contains(
            "credential=" + RepositoryFiles.read(secrets.resolve("servers/s3-secret-key")) + "\n")
        .contains(
            "identity=" + RepositoryFiles.read(secrets.resolve("servers/s3-access-key")) + "\n");
  }

  private boolean isServer(Map<String, Object> service) {
    return map(service.get("environment")).containsKey("KODAMA_ROLES");
  }

  /** Returns the value that Compose uses without a {@code .env}. */
  private static String defaultOf(Object value) {
    return String.valueOf(value).replaceAll("\\$\\{\\w+:?-([^}]*)}", "$1");
  }

  private Map<String, Object> service(String name) {
    return Objects.requireNonNull(services.get(name), name);
  }

  @SuppressWarnings("unchecked") // Compose YAML maps have string keys
  private <T> Map<String, T> map(@Nullable Object value) {
    return value == null ? Map.of() : (Map<String, T>) value;
  }

  private static List<String> strings(@Nullable Object value) {
    return value instanceof List<?> list ? list.stream().map(String::valueOf).toList() : List.of();
  }
}
