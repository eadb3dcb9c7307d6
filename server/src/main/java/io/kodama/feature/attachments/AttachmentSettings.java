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
          "Programs that convert HEIC and AVIF images to JPEG, called with the input and output"
              + " file as arguments. The first one that is installed is used. `off` disables"
              + " conversion.");
  public static final SettingsGroup<Duration> REMOVED_TTL =
      SettingsGroup.of(
          "files.removed-ttl",
          "1h",
          duration("0s", "30d"),
          "How long the content of a deleted file stays in storage, inaccessible to users. Copy the"
              + " file storage within this time after a database backup, so that the copy has every"
              + " file in the backup.");

  private AttachmentSettings() {}
}
