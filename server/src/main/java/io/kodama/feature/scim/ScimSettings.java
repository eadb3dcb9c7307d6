package io.kodama.feature.scim;

import io.kodama.platform.config.Setting;
import io.kodama.platform.config.SettingType;
import io.kodama.platform.config.SettingValues;
import io.kodama.platform.config.SettingsGroup;

/** How SCIM finds the existing account of a user whom the provider creates. */
public record ScimSettings(LinkBy linkBy, boolean restoreDeleted) {
  public static final SettingsGroup<ScimSettings> GROUP =
      new SettingsGroup<>(ScimSettings::read).runtime();

  private static final Setting<LinkBy> LINK_BY =
      GROUP.failClosed(
          "none",
          GROUP.add(
              "scim.link-by",
              "none",
              SettingType.oneOf(LinkBy.class),
              "Links a new SCIM user to the local account with the same email address or username. Off by default, because a wrong match gives the account to another person. A userName that is an account's email address always matches."));
  private static final Setting<Boolean> RESTORE_DELETED =
      GROUP.failClosed(
          "false",
          GROUP.add(
              "scim.restore-deleted",
              "false",
              SettingType.flag(),
              "Whether a user whom SCIM deletes and creates again with the same externalId gets the old account. Enable it only if the provider never reuses an externalId."));

  /** What a local account must share with a new SCIM user. */
  public enum LinkBy {
    NONE,
    EMAIL,
    USERNAME
  }

  private static ScimSettings read(SettingValues values) {
    return new ScimSettings(values.get(LINK_BY), values.get(RESTORE_DELETED));
  }
}
