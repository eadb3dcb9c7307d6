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
      optional(matching("https?://[^\\s/?#@]+", "a URL such as https://s3.example.com"));

  public static final SettingType<String> BUCKET_NAME =
      matching("|[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]", "3 to 63 characters from a-z 0-9 . -");
  public static final SettingType<String> PREFIX_NAME =
      matching("|([A-Za-z0-9._-]{1,60}/){1,4}", "a prefix such as kodama/");

  private static final Setting<String> BUCKET =
      GROUP.add(
          "files.s3.bucket",
          "",
          BUCKET_NAME,
          "The S3-compatible bucket that stores uploaded files. If empty, files are stored in"
              + " files.dir. The bucket is created if it does not exist and the credentials allow"
              + " it.");
  private static final Setting<Optional<String>> ENDPOINT =
      GROUP.add(
          "files.s3.endpoint", "", ADDRESS, "The URL of the S3 service. Defaults to Amazon S3.");
  private static final Setting<String> REGION =
      GROUP.add(
          "files.s3.region",
          "us-east-1",
          matching("[a-z0-9-]{1,40}", "1 to 40 characters from a-z 0-9 -"),
          "The region of the bucket. Services without regions accept any value.");
  private static final Setting<String> PREFIX =
      GROUP.add(
          "files.s3.prefix",
          "",
          PREFIX_NAME,
          "A prefix for all object keys, for a bucket that is shared with other applications.");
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
              + " through web-identity (IRSA), container (EKS Pod Identity, ECS) or"
              + " instance-profile (EC2). Only the selected source is used.");
  private static final Setting<String> ACCESS_KEY =
      GROUP.secret("files.s3.access-key", "", "The S3 access key ID.");
  private static final Setting<String> SECRET_KEY =
      GROUP.secret("files.s3.secret-key", "", "The S3 secret access key.");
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
          "Whether to use path-style URLs, which most S3-compatible services require. Set it to"
              + " false for virtual-hosted-style URLs, which Amazon S3 prefers.");
  private static final Setting<Checksums> CHECKSUMS =
      GROUP.add(
          "files.s3.checksums",
          "required",
          oneOf(Checksums.class),
          "When to send checksums. With on, each upload has a trailing CRC-32, which older services"
              + " reject. With required, a checksum is sent only where the S3 API requires one.");
  private static final Setting<Duration> TIMEOUT =
      GROUP.add(
          "files.s3.timeout",
          "10s",
          duration("100ms", "5m"),
          "How long to wait for a response from S3 before API calls return 503. An upload gets the"
              + " same time again for each MiB.");
  private static final Setting<Optional<String>> PUBLIC_ENDPOINT =
      GROUP.add(
          "files.s3.public-endpoint",
          "",
          ADDRESS,
          "The S3 URL that browsers can reach. If set, they download files directly with presigned"
              + " URLs that are valid for one to two hours. Otherwise downloads pass through this"
              + " server.");
  private static final Setting<Path> DRAFTS =
      GROUP.add(
          "files.s3.drafts",
          "",
          path(),
          "Local directory for uploads on their way to S3. It needs space for all concurrent"
              + " uploads. Defaults to `drafts` in `data.dir`.");
  private static final Setting<PrimaryStorage> PLACE =
      GROUP.add(
          "files.place",
          "s3",
          oneOf(PrimaryStorage.class),
          "Where new files are stored when both files.s3.bucket and files.dir are set. Files are"
              + " read from both, so that they can be migrated.");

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
              + ": requires files.s3.access-key and files.s3.secret-key, or an IAM role in"
              + " files.s3.credentials");
    }
  }
}
