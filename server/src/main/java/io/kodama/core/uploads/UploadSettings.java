package io.kodama.core.uploads;

import io.kodama.platform.config.Setting;
import io.kodama.platform.config.SettingType;
import io.kodama.platform.config.SettingValues;
import io.kodama.platform.config.SettingsGroup;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings of the upload policy.
 *
 * @param scanner empty if scanning is off
 */
public record UploadSettings(AllowedTypes types, Optional<ClamdClient> scanner) {

  public static final SettingsGroup<UploadSettings> GROUP =
      new SettingsGroup<>(UploadSettings::read).runtime();

  private static final Setting<AllowedTypes> TYPES =
      GROUP.failClosed(
          "none/none",
          GROUP.add(
              "uploads.allowed-types",
              "",
              new SettingType<>(
                  "a list of extensions and media types, such as pdf, docx, image/*",
                  AllowedTypes::parse),
              "The file types that users can attach. Both the name and the detected content must be allowed. Empty allows all types."));

  private static final Setting<Optional<ClamdAddress>> CLAMD =
      GROUP.failClosed(
          "/nonexistent",
          GROUP.add(
              "uploads.clamd",
              "",
              SettingType.optional(
                  new SettingType<>(
                      "HOST:PORT, or the absolute path of a socket", ClamdAddress::parse)),
              "The address of ClamAV's clamd. If it is set, the server accepts and serves only files that"
                  + " pass a virus scan. See docs/admin/upload-policy.md."));

  private static final Setting<Long> MAX_SIZE =
      GROUP.add(
          "uploads.max-scan-size",
          "25MiB",
          SettingType.size("1KiB", "2000MiB"),
          "While scanning is on, larger files are rejected. Keep it at or below clamd's MaxFileSize,"
              + " which is 25 MiB on Debian: clamd can report a larger file as clean without reading it.");

  private static final Setting<Duration> TIMEOUT =
      GROUP.add(
          "uploads.scan-timeout",
          "50s",
          SettingType.duration("1s", "10m"),
          "How long a request waits for a scan. Reverse proxies usually allow 60 seconds. Keep it"
              + " below clamd's MaxScanTime.");

  private static UploadSettings read(SettingValues v) {
    long maxBytes = v.get(MAX_SIZE);
    Duration timeout = v.get(TIMEOUT);
    return new UploadSettings(
        v.get(TYPES), v.get(CLAMD).map(address -> new ClamdClient(address, maxBytes, timeout)));
  }
}
