package io.kodama.app.cli;

import io.kodama.app.SettingsCatalog;
import io.kodama.platform.config.Config;
import io.kodama.platform.config.Setting;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine.ParseResult;

/**
 * Loads the settings of the cluster that {@code kodama move} copies to. The command has one
 * environment for two installations, so only some variables and flags apply to the cluster.
 */
final class TargetClusterConfig {

  /** Services that an embedded server never uses. Variables and flags override the file. */
  private static final List<String> SERVICES = List.of("db.", "redis.", "rabbit.", "cassandra.");

  /** The embedded server may use these too, so the cluster's file overrides the variables. */
  private static final Set<String> S3_SECRETS =
      Set.of("files.s3.access-key", "files.s3.secret-key", "files.s3.session-token");

  private TargetClusterConfig() {}

  static Config load(Path file, Map<String, String> environment, ParseResult parsed) {
    return SettingsCatalog.sources()
        .environment(variables(environment, setting -> S3_SECRETS.contains(setting.key())))
        .file(file)
        .environment(variables(environment, TargetClusterConfig::isService))
        .commandLine(ConfigFlags.flags(parsed, TargetClusterConfig::isService))
        .sharing("db.url"::equals) // the source's, in a move to an embedded server
        .load();
  }

  private static boolean isService(Setting<?> setting) {
    return SERVICES.stream().anyMatch(setting.key()::startsWith);
  }

  private static Map<String, String> variables(
      Map<String, String> environment, Predicate<Setting<?>> applies) {
    Map<String, String> selected = new HashMap<>(environment);
    selected
        .keySet()
        .retainAll(
            SettingsCatalog.all().stream()
                .filter(applies)
                .flatMap(setting -> Stream.of(setting.variable(), setting.variable() + "_FILE"))
                .toList());
    return selected;
  }
}
