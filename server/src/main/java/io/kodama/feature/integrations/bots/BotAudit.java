package io.kodama.feature.integrations.bots;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditEvent;
import io.kodama.feature.integrations.bots.BotFeatures.RequestUrl;
import io.kodama.feature.integrations.bots.BotFeatures.Shortcut;
import io.kodama.feature.integrations.bots.BotStore.Bot;
import io.kodama.feature.integrations.bots.BotStore.Command;
import io.kodama.feature.integrations.bots.BotStore.Update;
import io.kodama.model.UserId;
import io.kodama.platform.db.SqlValues;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes new and changed bots for the audit log. */
final class BotAudit {
  private BotAudit() {}

  static AuditEvent added(UserId user, String username, Update bot) {
    AuditEvent event =
        Action.BOT_ADDED
            .on(user)
            .withDetail(username + (bot.grants().isEmpty() ? "" : "; " + detail(bot)))
            .with("rights", rights(bot))
            .with("host", hosts(bot));
    return withFeatures(event, BotFeatures.DEFAULT, bot.features());
  }

  static AuditEvent changed(Bot bot, Update after) {
    Update before = bot.settings();
    AuditEvent event =
        Action.BOT_CHANGED
            .on(bot.userId())
            .withDetail(detail(after))
            .changed("rights", rights(before), rights(after))
            .changed("protocol", before.protocol(), after.protocol())
            .changed(
                "display_name",
                bot.displayName(),
                Objects.requireNonNullElse(after.displayName(), bot.displayName()))
            .changed("host", hosts(before), hosts(after))
            .changed(
                "commands",
                before.commands().stream().map(Command::name).toList(),
                after.commands().stream().map(Command::name).toList());
    return withFeatures(event, before.features(), after.features());
  }

  private static AuditEvent withFeatures(AuditEvent event, BotFeatures before, BotFeatures after) {
    return event
        .changed("subscriptions", events(before), events(after))
        .changed("features", names(before), names(after));
  }

  private static List<String> events(BotFeatures features) {
    return Objects.requireNonNullElse(features.events(), List.of("*"));
  }

  /** Returns the features that are on, followed by the shortcuts. */
  private static List<String> names(BotFeatures features) {
    return Stream.concat(
            features
                .toJson()
                .propertyStream()
                .filter(field -> field.getValue().asBoolean() || field.getValue().isObject())
                .map(Map.Entry::getKey),
            features.shortcuts().stream().map(Shortcut::callbackId))
        .toList();
  }

  private static String detail(Update bot) {
    return "rights: %s; protocol: %s"
        .formatted(String.join(", ", rights(bot)), SqlValues.toColumnValue(bot.protocol()));
  }

  private static List<String> rights(Update bot) {
    return new BotRights(bot.rights(), bot.grants()).allNames();
  }

  /** The rest of a URL can contain a secret. */
  private static @Nullable List<String> hosts(Update bot) {
    CallbackEndpoint main = bot.callback();
    return main == null
        ? null
        : Stream.concat(
                Stream.of(main.url()), bot.features().requestUrls().stream().map(RequestUrl::url))
            .map(url -> URI.create(main.url()).resolve(url).getHost())
            .distinct()
            .toList();
  }
}
