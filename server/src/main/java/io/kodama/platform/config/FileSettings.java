package io.kodama.platform.config;

import static io.kodama.platform.config.SettingType.duration;
import static io.kodama.platform.config.SettingType.flag;
import static io.kodama.platform.config.SettingType.matching;
import static io.kodama.platform.config.SettingType.oneOf;
import static io.kodama.platform.config.SettingType.optional;
import static io.kodama.platform.config.SettingType.path;

import io.kodama.platform.config.S3Config.Checksums;
import io.kodama.platform.config.S3Config.CredentialSource;
import io.kodama.platform.config.S3Config.PrimaryStorage;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/** Settings for storing files in S3. */
final class FileSettings {

  static final SettingsSection SECTION = new SettingsSection();

  private static final SettingType<Optional<String>> ADDRESS =
      optional(matching("https?://[^\\s/?#@]+", "such as https://s3.example.com"));

  static final SettingType<String> BUCKET_NAME =
      matching("|[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]", "3 to 63 of a-z 0-9 . -");
  static final SettingType<String> PREFIX_NAME =
      matching("|([A-Za-z0-9._-]{1,60}/){1,4}", "such as kodama/");

  static final Setting<String> BUCKET =
      SECTION.add(
          "files.s3.bucket",
          "",
          BUCKET_NAME,
          "Where the files lie that people send, in a store that speaks S3; without one they lie in"
              + " files.dir. It is made if it is not there and the keys allow it.");
  static final Setting<Optional<String>> ENDPOINT =
      SECTION.add("files.s3.endpoint", "", ADDRESS, "The store's address; without one, Amazon's.");
  static final Setting<String> REGION =
      SECTION.add(
          "files.s3.region",
          "us-east-1",
          matching("[a-z0-9-]{1,40}", "1 to 40 of a-z 0-9 -"),
          "The bucket's region. Stores with none take any word.");
  static final Setting<String> PREFIX =
      SECTION.add(
          "files.s3.prefix",
          "",
          PREFIX_NAME,
          "Stands before the names of all files, for a bucket that others use too.");
  static final Setting<CredentialSource> CREDENTIALS =
      SECTION.add(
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
  static final Setting<String> ACCESS_KEY =
      SECTION.secret(
          "files.s3.access-key", "", "The name of the key that requests are signed with.");
  static final Setting<String> SECRET_KEY =
      SECTION.secret("files.s3.secret-key", "", "The key itself.");
  static final Setting<String> SESSION_TOKEN =
      SECTION.secret(
          "files.s3.session-token",
          "",
          "Session token of temporary keys. It is read at startup and not renewed.");
  static final Setting<Boolean> PATH_STYLE =
      SECTION.add(
          "files.s3.path-style",
          "true",
          flag(),
          "The bucket stands in the path of an address, as most stores want it. With false it stands"
              + " before the host's name, as Amazon wants it.");
  static final Setting<Checksums> CHECKSUMS =
      SECTION.add(
          "files.s3.checksums",
          "required",
          oneOf(Checksums.class),
          "With on, the store checks what it receives by a CRC-32 that follows it, which older stores"
              + " refuse; with required, only where S3 demands one.");
  static final Setting<Duration> TIMEOUT =
      SECTION.add(
          "files.s3.timeout",
          "10s",
          duration("100ms", "5m"),
          "Longest silence of the store, after which people hear 503. Sending it a file may take as"
              + " long again for each MiB.");
  static final Setting<Optional<String>> PUBLIC_ENDPOINT =
      SECTION.add(
          "files.s3.public-endpoint",
          "",
          ADDRESS,
          "Where browsers reach the store: they get files from there, by links signed for an hour or"
              + " two. Without it files pass through this server.");
  static final Setting<Path> DRAFTS =
      SECTION.add(
          "files.s3.drafts",
          "",
          path(),
          "Folder of this process for files on their way to the store, with room for all that arrive"
              + " at the same time; without it, `drafts` in `data.dir`.");
  static final Setting<PrimaryStorage> PLACE =
      SECTION.add(
          "files.place",
          "s3",
          oneOf(PrimaryStorage.class),
          "Where new files go while both files.s3.bucket and files.dir are set; files are read from"
              + " both, so that they can be moved.");

  private FileSettings() {}

  static Optional<S3Config> read(SettingValues v, Path dataDir) {
    return v.get(BUCKET).isEmpty()
        ? Optional.empty()
        : Optional.of(bucketConfig(v, v.get(BUCKET), v.get(PREFIX), dataDir));
  }

  /** Returns the configuration of a bucket in the configured store. */
  static S3Config bucketConfig(SettingValues v, String bucket, String prefix, Path dataDir) {
    Path drafts = v.get(DRAFTS);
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
        drafts.toString().isEmpty() ? dataDir.resolve("drafts") : drafts,
        v.get(PLACE) == PrimaryStorage.S3);
  }
}
