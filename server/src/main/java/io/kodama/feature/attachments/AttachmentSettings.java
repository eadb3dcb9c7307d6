package io.kodama.feature.attachments;

import static io.kodama.platform.config.SettingType.duration;
import static io.kodama.platform.config.SettingType.stringList;

import io.kodama.platform.config.SettingsGroup;
import java.time.Duration;
import java.util.List;

/** Settings for attachments. */
public final class AttachmentSettings {

  public static final SettingsGroup<List<String>> HEIF_DECODERS =
      SettingsGroup.of(
          "files.heif-decoder",
          "heif-dec,heif-convert",
          stringList(),
          "Programs that make a JPEG of an HEIC or AVIF, called with both files; the first that is"
              + " there is used. `off` for none.");
  public static final SettingsGroup<Duration> REMOVED_TTL =
      SettingsGroup.of(
          "files.removed-ttl",
          "1h",
          duration("0s", "30d"),
          "How long the bytes of removed files stay, out of everybody's reach: a backup of the"
              + " database needs a copy of the files that is made in that time after it.");

  private AttachmentSettings() {}
}
