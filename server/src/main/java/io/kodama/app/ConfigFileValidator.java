package io.kodama.app;

import io.kodama.app.backup.AgeRecipients;
import io.kodama.app.backup.BackupConfig;
import io.kodama.app.backup.BackupSettings;
import io.kodama.core.auth.SigningKeys;
import io.kodama.core.store.CassandraConfig;
import io.kodama.core.store.CassandraSettings;
import io.kodama.feature.notifications.push.PushConfig;
import io.kodama.feature.notifications.push.PushSettings;
import io.kodama.feature.notifications.push.apns.ApnsService;
import io.kodama.feature.notifications.push.fcm.FcmService;
import io.kodama.platform.config.Config;
import io.kodama.platform.config.ConfigException;
import io.kodama.platform.config.HttpConfig;
import io.kodama.platform.config.ServerRole;
import io.kodama.platform.config.SettingFile;
import io.kodama.platform.outbound.BoundedHttpClient;
import io.kodama.platform.runtime.StartupException;
import io.kodama.platform.tls.ServerCertificate;
import io.kodama.platform.tls.TrustedCertificates;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/**
 * Validates the files that settings refer to before anything starts, so that errors are reported
 * immediately instead of on first use.
 */
public final class ConfigFileValidator {

  private final InstantSource clock;
  private final List<String> problems = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();

  private interface FileCheck {
    void read() throws IOException;
  }

  public ConfigFileValidator(Config config, InstantSource clock) {
    this.clock = clock;
    if (config.http().acme().isEmpty()) { // with ACME, the certificate is obtained automatically
      config.http().tls().ifPresent(this::validate);
    }
    Path keys = config.auth().keyFile();
    if (Files.exists(keys)) { // a missing key file is created
      validate("auth.key-file", keys, () -> readSigningKeys(keys));
    }
    config
        .get(CassandraSettings.GROUP)
        .map(CassandraConfig::authority)
        .filter(authority -> !authority.isEmpty())
        .ifPresent(this::validateCertificateAuthority);
    BackupConfig backup = config.get(BackupSettings.GROUP);
    backup
        .recipientsFile()
        .ifPresent(
            file ->
                validate(
                    "backup.encryption.recipients-file", file, () -> AgeRecipients.of(backup)));
    if (config.roles().contains(ServerRole.PUSH)) {
      config.get(PushSettings.GROUP).fcm().ifPresent(this::validate);
      config.get(PushSettings.GROUP).apns().ifPresent(this::validate);
    }
  }

  /**
   * @throws StartupException listing every problem, one per line
   */
  static void requireValid(Config config, InstantSource clock) throws StartupException {
    List<String> problems = new ConfigFileValidator(config, clock).problems();
    if (!problems.isEmpty()) {
      throw new StartupException(String.join("\n", problems));
    }
  }

  private static void readSigningKeys(Path file) throws IOException {
    try {
      SigningKeys.loadOrCreate(file);
    } catch (FileSystemException e) {
      throw e;
    } catch (IOException e) {
      throw new IOException(
          e.getMessage()
              + ". Delete the file to generate new keys at the next start, or restore it from a backup to keep access tokens valid.",
          e);
    }
  }

  private void validate(HttpConfig.Tls tls) {
    try {
      ServerCertificate.read(tls)
          .warning(clock.instant())
          .ifPresent(text -> warnings.add("http.tls-certificate: " + text));
    } catch (ConfigException e) {
      problems.addAll(e.problems());
    }
  }

  private void validateCertificateAuthority(String authority) {
    try {
      TrustedCertificates.read(CassandraConfig.TLS_AUTHORITY_KEY, authority);
    } catch (ConfigException e) {
      problems.addAll(e.problems());
    }
  }

  private void validate(PushConfig.Fcm fcm) {
    validate(
        "push.fcm-key-file",
        fcm.keyFile(),
        () -> new FcmService(new BoundedHttpClient(), fcm, clock).close());
  }

  private void validate(PushConfig.Apns apns) {
    validate(
        "push.apns-key-file",
        apns.keyFile(),
        () -> new ApnsService(new BoundedHttpClient(), apns, clock).close());
  }

  private void validate(String setting, Path file, FileCheck check) {
    try {
      check.read();
    } catch (FileSystemException e) {
      problems.add(setting + ": " + SettingFile.describeFailure(file, e));
    } catch (IOException e) {
      problems.add(setting + ": " + e.getMessage());
    }
  }

  /** Returns the problems that prevent startup, one sentence each. */
  public List<String> problems() {
    return List.copyOf(problems);
  }

  /** Returns the problems that will soon prevent startup. */
  public List<String> warnings() {
    return List.copyOf(warnings);
  }
}
