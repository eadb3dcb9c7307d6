package io.kodama.feature.integrations.bots;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.core.auth.AccountRules;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiJson;
import io.kodama.core.store.Right;
import io.kodama.feature.integrations.bots.BotFeatures.Agent;
import io.kodama.feature.integrations.bots.BotFeatures.Prompt;
import io.kodama.feature.integrations.bots.BotFeatures.RequestUrl;
import io.kodama.feature.integrations.bots.BotFeatures.Shortcut;
import io.kodama.feature.integrations.bots.BotFeatures.ShortcutType;
import io.kodama.feature.integrations.bots.BotFields.CommandFields;
import io.kodama.feature.integrations.bots.SlackManifest.Unsupported;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts a Slack app manifest to the settings of a bot, with the least rights that it needs. No
 * I/O.
 */
final class ManifestConverter {
  private static final Map<String, List<String>> EVENT_ALIASES =
      Map.of(
          "message",
          List.of("message.channels", "message.groups", "message.im", "message.mpim"),
          "message.app_home",
          List.of("message.im"));
  private static final Pattern USERNAME_WORD =
      Pattern.compile("[\\p{L}\\p{Nd}][\\p{L}\\p{Nd}\\p{Mn}\\p{Mc}_]*+");
  private static final Pattern VARIABLE_SYNTAX = Pattern.compile("\\$?\\{++ ?| ?}++");

  private final ManifestField root;
  private final ManifestField features;
  private final ManifestField settings;
  private final Map<Enum<?>, Set<String>> neededBy = new LinkedHashMap<>();
  private final List<Unsupported> unsupported = new ArrayList<>();

  private ManifestConverter(JsonNode manifest) {
    root = new ManifestField("", manifest);
    features = root.get("features");
    settings = root.get("settings");
  }

  /**
   * @throws ApiException if the text is not a valid manifest
   */
  static SlackManifest convert(String text) {
    JsonNode document = ManifestParser.parse(text);
    JsonNode manifest =
        document.has("manifest")
            ? document.path("manifest")
            : document; // apps.manifest.export wraps it
    if (!manifest.has("display_information")) {
      throw ApiException.invalid(
          "This is not a Slack app manifest, because it has no display_information. Copy it from App Manifest in the app's settings.");
    }
    return new ManifestConverter(manifest).toSettings();
  }

  private SlackManifest toSettings() {
    String name = displayName();
    readScopes();
    List<ManifestField> commands = features.get("slash_commands").items();
    ManifestUrls urls = urls(commands);
    ManifestField home = features.get("app_home");
    BotFeatures converted =
        new BotFeatures(
            events(),
            features.get("shortcuts").items().stream().map(this::shortcut).toList(),
            commands.stream()
                .filter(one -> one.get("should_escape").flag(false))
                .map(ManifestConverter::commandName)
                .toList(),
            /* globalCommands= */ true,
            home.get("home_tab_enabled").flag(false),
            !home.get("messages_tab_enabled").flag(true),
            home.get("messages_tab_read_only_enabled").flag(false),
            agent(),
            urls.others());
    // A bot must have read or write, and needs write to show anything.
    if (converted.homeTab() || !commands.isEmpty() || !neededBy.containsKey(Right.READ)) {
      neededBy.putIfAbsent(Right.WRITE, Set.of());
    }
    findUnsupportedFeatures();
    BotRights rights = BotRights.of(neededBy.keySet());
    return new SlackManifest(
        username(name),
        name,
        urls.main(),
        urls.placeholder(),
        rights.names(false),
        rights.names(true),
        CommandFields.of(
            BotFields.commands(commands.stream().map(ManifestConverter::command).toList())),
        BotFields.features(converted),
        neededBy.entrySet().stream()
            .map(
                one ->
                    new SlackManifest.Reason(
                        ApiJson.wireName(one.getKey()), List.copyOf(one.getValue())))
            .toList(),
        unsupported);
  }

  private String displayName() {
    ManifestField appName = root.get("display_information").get("name");
    return Stream.of(features.get("bot_user").get("display_name"), appName)
        .flatMap(field -> Stream.ofNullable(field.line(AccountRules.MAX_DISPLAY_NAME_LENGTH)))
        .flatMap(
            name -> AccountRules.displayName(VARIABLE_SYNTAX.matcher(name).replaceAll("")).stream())
        .findFirst()
        .orElseThrow(() -> appName.invalid("is required"));
  }

  private static String username(String displayName) {
    String words =
        USERNAME_WORD
            .matcher(displayName.toLowerCase(Locale.ROOT))
            .results()
            .map(MatchResult::group)
            .collect(Collectors.joining("-"));
    return AccountRules.newUsername(words).orElse("bot");
  }

  private void readScopes() {
    ManifestField scopes = root.get("oauth_config").get("scopes");
    scopes
        .get("bot")
        .texts()
        .forEach(scope -> request("scope", scope, SlackScopes.rightsForScope(scope)));
    scopes
        .get("user")
        .texts()
        .forEach(scope -> unsupported.add(new Unsupported("user_scope", scope)));
  }

  private List<String> events() {
    ManifestField subscriptions = settings.get("event_subscriptions");
    List<String> events =
        subscriptions.get("bot_events").texts().stream()
            .flatMap(event -> EVENT_ALIASES.getOrDefault(event, List.of(event)).stream())
            .distinct()
            .toList();
    events.forEach(event -> request("event", event, SlackScopes.rightsForEvent(event)));
    subscriptions
        .get("user_events")
        .texts()
        .forEach(event -> unsupported.add(new Unsupported("user_event", event)));
    return events.stream().filter(event -> SlackScopes.rightsForEvent(event).isPresent()).toList();
  }

  private void request(String type, String name, Optional<List<Enum<?>>> rights) {
    rights.ifPresentOrElse(
        all -> all.forEach(right -> need(right, name)),
        () -> unsupported.add(new Unsupported(type, name)));
  }

  private void need(Enum<?> right, String reason) {
    neededBy.computeIfAbsent(right, _ -> new LinkedHashSet<>()).add(reason);
  }

  private ManifestUrls urls(List<ManifestField> commands) {
    if (settings.get("socket_mode_enabled").flag(false)) {
      return ManifestUrls.SOCKET_MODE;
    }
    List<RequestUrl> interactions = new ArrayList<>();
    interactions.add(new RequestUrl(null, settings.get("interactivity").get("request_url").text()));
    commands.forEach(
        one -> interactions.add(new RequestUrl(commandName(one), one.get("url").text())));
    return ManifestUrls.of(
        settings.get("event_subscriptions").get("request_url").text(), interactions);
  }

  private static CommandFields command(ManifestField command) {
    return new CommandFields(
        commandName(command),
        command.get("usage_hint").line(BotFields.MAX_HINT_LENGTH),
        command.get("description").line(BotFields.MAX_DESCRIPTION_LENGTH));
  }

  private static String commandName(ManifestField command) {
    String name = VARIABLE_SYNTAX.matcher(command.get("command").requiredText()).replaceAll("");
    return name.startsWith("/") ? name.substring(1) : name;
  }

  private Shortcut shortcut(ManifestField shortcut) {
    ShortcutType type =
        switch (shortcut.get("type").text().toLowerCase(Locale.ROOT)) {
          case "global" -> ShortcutType.GLOBAL;
          case "message" -> ShortcutType.MESSAGE;
          default -> throw shortcut.get("type").invalid("must be global or message");
        };
    if (type == ShortcutType.MESSAGE) {
      need(Right.READ, "shortcuts"); // the payload contains the message
    }
    return new Shortcut(
        type,
        shortcut.get("callback_id").requiredText(),
        shortcut.get("name").requiredText(),
        shortcut.get("description").line(BotFields.MAX_DESCRIPTION_LENGTH));
  }

  private @Nullable Agent agent() {
    String kind = features.get("agent_view").isPresent() ? "agent" : "assistant";
    ManifestField view = features.get(kind + "_view");
    if (!view.isPresent()) {
      return null;
    }
    reportExcept(view, kind + "_description", "suggested_prompts");
    return new Agent(
        kind.equals("assistant"),
        view.get(kind + "_description").line(BotFields.MAX_TEXT_LENGTH),
        view.get("suggested_prompts").items().stream()
            .limit(BotFields.MAX_PROMPTS)
            .map(
                one ->
                    new Prompt(one.get("title").requiredText(), one.get("message").requiredText()))
            .toList());
  }

  /** Reports all other keys, which includes misspelled and misplaced ones. */
  private void findUnsupportedFeatures() {
    reportExcept(
        root,
        "$schema",
        "_metadata",
        "app_directory",
        "display_information",
        "features",
        "oauth_config",
        "settings");
    reportExcept(
        features,
        "agent_view",
        "app_home",
        "assistant_view",
        "bot_user",
        "shortcuts",
        "slash_commands");
    reportExcept(
        features.get("app_home"),
        "home_tab_enabled",
        "messages_tab_enabled",
        "messages_tab_read_only_enabled");
    reportExcept(root.get("oauth_config"), "scopes");
    reportExcept(
        root.get("oauth_config").get("scopes"), "bot", "bot_optional", "user", "user_optional");
    reportExcept(
        settings,
        "event_subscriptions",
        "function_runtime",
        "interactivity",
        "org_deploy_enabled",
        "socket_mode_enabled");
    reportExcept(settings.get("event_subscriptions"), "bot_events", "request_url", "user_events");
    reportExcept(settings.get("interactivity"), "is_enabled", "request_url");
  }

  private void reportExcept(ManifestField section, String... known) {
    section.fieldsExcept(known).stream()
        .filter(ManifestField::isSet)
        .forEach(field -> unsupported.add(new Unsupported("feature", field.path())));
  }
}
