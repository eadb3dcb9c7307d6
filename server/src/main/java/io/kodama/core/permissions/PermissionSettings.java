package io.kodama.core.permissions;

import io.kodama.platform.config.Setting;
import io.kodama.platform.config.SettingType;
import io.kodama.platform.config.SettingValues;
import io.kodama.platform.config.SettingsGroup;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The settings of the permission table. */
public final class PermissionSettings {

  /** Has no entry for an invitation permission that is left empty. */
  public static final SettingsGroup<Map<TeamPermission, Audience>> GROUP =
      new SettingsGroup<>(PermissionSettings::read).runtime();

  private static final List<Map.Entry<TeamPermission, Setting<Optional<Audience>>>> SETTINGS =
      Stream.of(TeamPermission.values())
          .map(permission -> Map.entry(permission, declare(permission)))
          .toList();

  private PermissionSettings() {}

  private static Setting<Optional<Audience>> declare(TeamPermission permission) {
    boolean inherits = permission.isInvitation();
    SettingType<Optional<Audience>> type =
        inherits
            ? SettingType.optional(Audience.TYPE)
            : new SettingType<>(Audience.TYPE.allowed(), text -> Optional.of(Audience.parse(text)));
    return GROUP.failClosed(
        "nobody",
        GROUP.add(permission.key(), inherits ? "" : "everyone", type, describe(permission)));
  }

  private static String describe(TeamPermission permission) {
    return switch (permission) {
      case CREATE_CHANNELS -> "Who can create public channels.";
      case INVITE_MEMBERS -> "Who can invite members. If empty, team.invites applies.";
      case INVITE_GUESTS -> "Who can invite guests. If empty, the users who can invite members.";
      case EXPORT_ROOMS -> "Who can export a room of which they are a member.";
      case ADD_WEBHOOKS -> "Who can add incoming and outgoing webhooks to rooms that they manage.";
      case CONNECT_ASSISTANTS -> "Who can connect and use AI assistants (MCP).";
      case USE_MODEL -> "Who can translate, summarize and transcribe with the connected model.";
    };
  }

  private static Map<TeamPermission, Audience> read(SettingValues values) {
    Map<TeamPermission, Audience> table = new EnumMap<>(TeamPermission.class);
    SETTINGS.forEach(
        entry ->
            values
                .get(entry.getValue())
                .ifPresent(audience -> table.put(entry.getKey(), audience)));
    return Collections.unmodifiableMap(table);
  }
}
