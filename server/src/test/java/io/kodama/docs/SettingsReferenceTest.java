package io.kodama.docs;

import static io.kodama.docs.GeneratedPage.cell;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;

import io.kodama.app.SettingsCatalog;
import io.kodama.feature.signin.oidc.OpenIdProviderSettings;
import io.kodama.platform.config.Setting;
import io.kodama.platform.config.SettingsGroup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Checks that docs/reference/settings.md matches the declared settings. */
class SettingsReferenceTest {

  private static final List<SettingsGroup<?>> RUNTIME_GROUPS =
      SettingsCatalog.sources().load().groups().keySet().stream()
          .filter(SettingsGroup::isRuntime)
          .flatMap(group -> group.instances(Set.of("openid.id.issuer")).stream())
          .toList();

  @Test
  void shouldListEverySetting() throws IOException {
    List<Setting<?>> settings = new ArrayList<>(SettingsCatalog.all());
    settings.addAll(OpenIdProviderSettings.GROUP.settingsOf("ID"));
    Map<String, String> rowsBySection =
        settings.stream()
            .collect(
                groupingBy(
                    SettingsReferenceTest::section,
                    LinkedHashMap::new,
                    mapping(SettingsReferenceTest::row, joining())));

    StringBuilder page = new StringBuilder();
    rowsBySection.forEach((section, rows) -> page.append(table(section, rows)));

    GeneratedPage.assertCurrent("settings.md", page.toString());
  }

  private static String table(String section, String rows) {
    return """

        ## %s

        | Setting | Environment variable | Default | Allowed values | Description |
        |---|---|---|---|---|
        %s"""
        .formatted(section, rows);
  }

  private static String section(Setting<?> setting) {
    return switch (setting.key().replaceAll("\\..*", "")) {
      case "api-key", "auth" -> "Authentication";
      case "backup" -> "Backups";
      case "cassandra" -> "Cassandra";
      case "db" -> "PostgreSQL";
      case "files" -> "File storage";
      case "gateway", "presence" -> "WebSocket gateway and presence";
      case "http" -> "HTTP and HTTPS";
      case "ingest", "worker" -> "Message queue and workers";
      case "limits" -> "Rate limits";
      case "live" -> "Live events";
      case "log", "metrics", "tracing" -> "Logs, metrics and tracing";
      case "mail", "mailbox" -> "Email";
      case "openid" -> "Single sign-on";
      case "outbound", "push" -> "Push notifications and outbound requests";
      case "rabbit" -> "RabbitMQ";
      case "redis" -> "Redis";
      case "team" -> "Team";
      default -> "General";
    };
  }

  private static String runtimeMark(Setting<?> setting) {
    String key = setting.key().toLowerCase(Locale.ROOT);
    for (SettingsGroup<?> group : RUNTIME_GROUPS) {
      if (group.settings().stream().anyMatch(one -> one.key().equals(key))
          && !group.isFileOnly(setting)) {
        String fallback = group.fallbackOf(key);
        return fallback == null
            ? " (runtime)"
            : " (runtime; fallback: %s)"
                .formatted(fallback.isEmpty() ? "empty" : "`" + fallback + "`");
      }
    }
    return "";
  }

  private static String row(Setting<?> setting) {
    return "| `%s` | `%s` | %s | %s%s | %s |\n"
        .formatted(
            setting.key(),
            setting.variable(),
            setting.defaultText().isEmpty() ? "–" : "`" + setting.defaultText() + "`",
            cell(setting.allowed()),
            (setting.secret() ? " (secret)" : "") + runtimeMark(setting),
            cell(setting.description()));
  }
}
