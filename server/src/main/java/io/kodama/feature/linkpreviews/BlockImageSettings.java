package io.kodama.feature.linkpreviews;

import io.kodama.platform.config.Setting;
import io.kodama.platform.config.SettingType;
import io.kodama.platform.config.SettingValues;
import io.kodama.platform.config.SettingsGroup;

/** Settings for the images of blocks. */
public final class BlockImageSettings {

  /** Whether the server downloads them. */
  public static final SettingsGroup<Boolean> GROUP = new SettingsGroup<>(BlockImageSettings::read);

  private static final Setting<Boolean> EXTERNAL_IMAGES =
      GROUP.add(
          "bots.external-images",
          "true",
          SettingType.flag(),
          "Whether the server downloads the images that bots and incoming webhooks show in blocks."
              + " If false, users see their alternative text. Independent of link previews.");

  private BlockImageSettings() {}

  private static Boolean read(SettingValues v) {
    return v.get(EXTERNAL_IMAGES);
  }
}
