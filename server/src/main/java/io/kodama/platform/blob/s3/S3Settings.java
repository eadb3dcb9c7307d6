package io.kodama.platform.blob.s3;

import static io.kodama.platform.config.SettingType.duration;
import static io.kodama.platform.config.SettingType.flag;
import static io.kodama.platform.config.SettingType.matching;
import static io.kodama.platform.config.SettingType.oneOf;
import static io.kodama.platform.config.SettingType.optional;
import static io.kodama.platform.config.SettingType.path;

import io.kodama.platform.blob.s3.S3Config.Checksums;
import io.kodama.platform.blob.s3.S3Config.CredentialSource;
import io.kodama.platform.blob.s3.S3Config.PrimaryStorage;
import io.kodama.platform.config.Config;
import io.kodama.platform.config.Setting;
import io.kodama.platform.config.SettingType;
import io.kodama.platform.config.SettingValues;
import io.kodama.platform.config.SettingsGroup;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Settings for storing files in S3. */
public final class S3Settings {

  /** Empty if files are stored only in a folder. */
  public static final SettingsGroup<Optional<S3Config>> GROUP =
      new SettingsGroup<>(S3Settings::read, S3Settings::validate);

  private static final SettingType<Optional<String>> ADDRESS =
      optional(matching("https?://[^\\s/?#@]+", "such as https://s3.example.com"));

  public static final SettingType<String> BUCKET_NAME =
      matching("|[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]", "3 to 63 of a-z 0-9 . -");
  public static final SettingType<String> PREFIX_NAME =
      matching("|([A-Za-z0-9._-]{1,60}/){1,4}", "such as kodama/");

  private static final Setting<String> BUCKET =
      GROUP.add(
          "files.s3.bucket",
          "",
          BUCKET_NAME,
          "Where the files lie that people send, in a store that speaks S3; without one they lie in"
              + " files.dir. It is made if it is not there and the keys allow it.");
  private static final Setting<Optional<String>> ENDPOINT =
      GROUP.add("files.s3.endpoint", "", ADDRESS, "The store's address; without one, Amazon's.");
  private static final Setting<String> REGION =
      GROUP.add(
          "files.s3.region",
          "us-east-1",
          matching("[a-z0-9-]{1,40}", "1 to 40 of a-z 0-9 -"),
          "The bucket's region. Stores with none take any word.");
  private static final Setting<String> PREFIX =
      GROUP.add(
          "files.s3.prefix",
          "",
          PREFIX_NAME,
          "Stands before the names of all files, for a bucket that others use too.");
  private static final Setting<CredentialSource> CREDENTIALS =
      GROUP.add(
          "files.s3.credentials",
          "keys",
          new SettingType<>(
              "keys, web-identity, container or instance-profile",
              text ->
                  CredentialSource.valueOf(
                      text.strip().toUpperCase(Locale.ROOT).replace('-', '_'))),
          "Source of the credentials for files and backups: the configured keys, or an IAM role"
              + " through web-identity (IRSA), container (EKS Pod Identity, ECS) or instance-profile"
              + " (EC2). Only the selected source is used.");
  private static final Setting<String> ACCESS_KEY =
      GROUP.secret("files.s3.access-key", "", "The name of the key that requests are signed with.");
  private static final Setting<String> SECRET_KEY =
      GROUP.secret("files.s3.secret-key", "", "The key itself.");
  private static final Setting<String> SESSION_TOKEN =
      GROUP.secret(
          "files.s3.session-token",
          "",
          "Session token of temporary keys. It is read at startup and not renewed.");
  private static final Setting<Boolean> PATH_STYLE =
      GROUP.add(
          "files.s3.path-style",
          "true",
          flag(),
          "The bucket stands in the path of an address, as most stores want it. With false it stands"
              + " before the host's name, as Amazon wants it.");
  private static final Setting<Checksums> CHECKSUMS =
      GROUP.add(
          "files.s3.checksums",
          "required",
          oneOf(Checksums.class),
          "With on, the store checks what it receives by a CRC-32 that follows it, which older stores"
              + " refuse; with required, only where S3 demands one.");
  private static final Setting<Duration> TIMEOUT =
      GROUP.add(
          "files.s3.timeout",
          "10s",
          duration("100ms", "5m"),
          "Longest silence of the store, after which people hear 503. Sending it a file may take as"
              + " long again for each MiB.");
  private static final Setting<Optional<String>> PUBLIC_ENDPOINT =
      GROUP.add(
          "files.s3.public-endpoint",
          "",
          ADDRESS,
          "Where browsers reach the store: they get files from there, by links signed for an hour or"
              + " two. Without it files pass through this server.");
  private static final Setting<Path> DRAFTS =
      GROUP.add(
          "files.s3.drafts",
          "",
          path(),
          "Folder of this process for files on their way to the store, with room for all that arrive"
              + " at the same time; without it, `drafts` in `data.dir`.");
  private static final Setting<PrimaryStorage> PLACE =
      GROUP.add(
          "files.place",
          "s3",
          oneOf(PrimaryStorage.class),
          "Where new files go while both files.s3.bucket and files.dir are set; files are read from"
              + " both, so that they can be moved.");

  private S3Settings() {}

  private static Optional<S3Config> read(SettingValues v) {
    return v.get(BUCKET).isEmpty()
        ? Optional.empty()
        : Optional.of(bucketConfig(v, v.get(BUCKET), v.get(PREFIX)));
  }

  /** Returns the configuration of a bucket in the configured store. */
  public static S3Config bucketConfig(SettingValues v, String bucket, String prefix) {
    return new S3Config(
        v.get(ENDPOINT).map(URI::create),
        v.get(REGION),
        bucket,
        prefix,
        v.get(CREDENTIALS),
        v.get(ACCESS_KEY),
        v.get(SECRET_KEY),
        v.get(SESSION_TOKEN),
        v.get(PATH_STYLE),
        v.get(CHECKSUMS),
        v.get(TIMEOUT),
        v.get(PUBLIC_ENDPOINT).map(URI::create),
        v.findPath(DRAFTS).orElse(v.dataDir().resolve("drafts")),
        v.get(PLACE) == PrimaryStorage.S3);
  }

  private static void validate(Config config, List<String> problems) {
    config.get(GROUP).ifPresent(store -> requireKeys(problems, BUCKET.key(), store));
  }

  /** Adds a problem for the setting {@code key} unless the keys match the credential source. */
  public static void requireKeys(List<String> problems, String key, S3Config store) {
    if (store.credentials() != CredentialSource.KEYS) {
      if (!(store.accessKey() + store.secretKey() + store.sessionToken()).isEmpty()) {
        problems.add(
            "%s: files.s3.credentials is %s, which uses no keys; remove files.s3.access-key, files.s3.secret-key and files.s3.session-token"
                .formatted(key, store.credentials().settingValue()));
      }
    } else if (store.accessKey().isEmpty() || store.secretKey().isEmpty()) {
      problems.add(
          key
              + ": needs files.s3.access-key and files.s3.secret-key too, or an IAM role in files.s3.credentials");
    }
  }
}
