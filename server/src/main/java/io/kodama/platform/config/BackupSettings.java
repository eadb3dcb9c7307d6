package io.kodama.platform.config;

import static io.kodama.platform.config.SettingType.duration;
import static io.kodama.platform.config.SettingType.flag;
import static io.kodama.platform.config.SettingType.matching;
import static io.kodama.platform.config.SettingType.path;

import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.util.Optional;

/** Settings for backups. */
final class BackupSettings {

  static final SettingsSection SECTION = new SettingsSection();

  static final Setting<String> AT =
      SECTION.add(
          "backup.at",
          "",
          matching("|([01]?[0-9]|2[0-3]):[0-5][0-9]", "a time of day such as 03:30"),
          "When an embedded server writes everything into one file, each day, while people chat, and tries"
              + " whether it can be brought back. The first one is made at once. A cluster's database"
              + " has `./kodama backup take`.");
  static final Setting<Path> DIR =
      SECTION.add(
          "backup.dir",
          "",
          path(),
          "Folder in which your backups are, whatever makes them: the page of operations tells when"
              + " the newest was made, and warns when that is two days ago. Without it, those of"
              + " backup.at go to `backups` in `data.dir`: best name another disk.");
  static final Setting<Duration> KEEP =
      SECTION.add(
          "backup.keep",
          "14d",
          duration("1d", "3650d"),
          "How long those of backup.at are kept. The newest one always is.");
  static final Setting<String> BUCKET =
      SECTION.add(
          "backup.s3.bucket",
          "",
          FileSettings.BUCKET_NAME,
          "Where those of backup.at go instead of the folder: a bucket of the store that the other"
              + " files.s3 settings name.");
  static final Setting<String> PREFIX =
      SECTION.add(
          "backup.s3.prefix",
          "kodama-backups/",
          FileSettings.PREFIX_NAME,
          "Stands before their names there.");
  static final Setting<Boolean> BEFORE_UPGRADE =
      SECTION.add(
          "backup.before-upgrade",
          "true",
          flag(),
          "Copies the database of an embedded server before a new release changes its schema, since the"
              + " release before cannot read it any more. The copy is in `before-upgrade` in `data.dir`,"
              + " and stays until the next one.");

  private BackupSettings() {}

  static BackupConfig read(SettingValues v, Path dataDir) {
    Optional<LocalTime> at =
        Optional.of(v.get(AT))
            .filter(time -> !time.isEmpty())
            .map(time -> LocalTime.parse(time.length() < 5 ? "0" + time : time));
    Path configured = v.get(DIR);
    boolean usesDefaultDir = at.isPresent() && configured.toString().isEmpty();
    return new BackupConfig(
        usesDefaultDir ? dataDir.resolve("backups") : configured,
        at,
        v.get(KEEP),
        v.get(BUCKET).isEmpty()
            ? Optional.empty()
            : Optional.of(FileSettings.bucketConfig(v, v.get(BUCKET), v.get(PREFIX), dataDir)),
        v.get(BEFORE_UPGRADE));
  }
}
