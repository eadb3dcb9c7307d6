package io.kodama.app.backup;

import static io.kodama.platform.config.SettingType.duration;
import static io.kodama.platform.config.SettingType.flag;
import static io.kodama.platform.config.SettingType.matching;
import static io.kodama.platform.config.SettingType.path;

import io.kodama.platform.blob.s3.S3Settings;
import io.kodama.platform.config.Composition;
import io.kodama.platform.config.Config;
import io.kodama.platform.config.Setting;
import io.kodama.platform.config.SettingValues;
import io.kodama.platform.config.SettingsGroup;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.util.List;
import java.util.Optional;

/** Settings for backups. */
public final class BackupSettings {

  public static final SettingsGroup<BackupConfig> GROUP =
      new SettingsGroup<>(BackupSettings::read, BackupSettings::validate);

  private static final Setting<String> AT =
      GROUP.add(
          "backup.at",
          "",
          matching("|([01]?[0-9]|2[0-3]):[0-5][0-9]", "a time of day such as 03:30"),
          "When an embedded server writes everything into one file, each day, while people chat, and tries"
              + " whether it can be brought back. The first one is made at once. A cluster's database"
              + " has `./kodama backup take`.");
  private static final Setting<Path> DIR =
      GROUP.add(
          "backup.dir",
          "",
          path(),
          "Folder in which your backups are, whatever makes them: the page of operations tells when"
              + " the newest was made, and warns when that is two days ago. Without it, those of"
              + " backup.at go to `backups` in `data.dir`: best name another disk.");
  private static final Setting<Duration> KEEP =
      GROUP.add(
          "backup.keep",
          "14d",
          duration("1d", "3650d"),
          "How long those of backup.at are kept. The newest one always is.");
  private static final Setting<String> BUCKET =
      GROUP.add(
          "backup.s3.bucket",
          "",
          S3Settings.BUCKET_NAME,
          "Where those of backup.at go instead of the folder: a bucket of the store that the other"
              + " files.s3 settings name.");
  private static final Setting<String> PREFIX =
      GROUP.add(
          "backup.s3.prefix",
          "kodama-backups/",
          S3Settings.PREFIX_NAME,
          "Stands before their names there.");
  private static final Setting<Boolean> BEFORE_UPGRADE =
      GROUP.add(
          "backup.before-upgrade",
          "true",
          flag(),
          "Copies the database of an embedded server before a new release changes its schema, since the"
              + " release before cannot read it any more. The copy is in `before-upgrade` in `data.dir`,"
              + " and stays until the next one.");

  private BackupSettings() {}

  private static BackupConfig read(SettingValues v) {
    Optional<LocalTime> at =
        Optional.of(v.get(AT))
            .filter(time -> !time.isEmpty())
            .map(time -> LocalTime.parse(time.length() < 5 ? "0" + time : time));
    Path configured = v.get(DIR);
    boolean usesDefaultDir = at.isPresent() && configured.toString().isEmpty();
    return new BackupConfig(
        usesDefaultDir ? v.dataDir().resolve("backups") : configured,
        at,
        v.get(KEEP),
        v.get(BUCKET).isEmpty()
            ? Optional.empty()
            : Optional.of(S3Settings.bucketConfig(v, v.get(BUCKET), v.get(PREFIX))),
        v.get(BEFORE_UPGRADE));
  }

  private static void validate(Config config, List<String> problems) {
    BackupConfig backup = config.get(GROUP);
    backup.s3().ifPresent(store -> S3Settings.requireKeys(problems, "backup.s3.bucket", store));
    if (config.composition() == Composition.CLUSTER && backup.at().isPresent()) {
      problems.add(
          "backup.at: only one process with everything inside backs itself up; for a cluster see"
              + " 'Backup and restore' in docs/operations.md");
    }
  }
}
