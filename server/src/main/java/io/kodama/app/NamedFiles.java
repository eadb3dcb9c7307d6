package io.kodama.app;

import io.kodama.core.auth.SigningKeys;
import io.kodama.feature.notifications.push.apns.ApnsService;
import io.kodama.feature.notifications.push.fcm.FcmService;
import io.kodama.platform.config.CassandraConfig;
import io.kodama.platform.config.Config;
import io.kodama.platform.config.ConfigException;
import io.kodama.platform.config.HttpConfig;
import io.kodama.platform.config.PushConfig;
import io.kodama.platform.config.ServerRole;
import io.kodama.platform.config.SettingFile;
import io.kodama.platform.outbound.HttpService;
import io.kodama.platform.runtime.StartFailure;
import io.kodama.platform.tls.Authorities;
import io.kodama.platform.tls.ServerCertificate;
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
public final class NamedFiles {

  private final InstantSource clock;
  private final List<String> problems = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();

  private interface Use {
    void read() throws IOException;
  }

  public NamedFiles(Config config, InstantSource clock) {
    this.clock = clock;
    if (config.http().acme().isEmpty()) { // with ACME, the certificate is obtained automatically
      config.http().tls().ifPresent(this::lookAt);
    }
    Path keys = config.auth().keyFile();
    if (Files.exists(keys)) { // a missing key file is created
      lookAt("auth.key-file", keys, () -> SigningKeys.loadOrCreate(keys));
    }
    config
        .cassandra()
        .map(CassandraConfig::authority)
        .filter(authority -> !authority.isEmpty())
        .ifPresent(this::lookAtAuthority);
    if (config.roles().contains(ServerRole.PUSH)) {
      config.push().fcm().ifPresent(this::lookAt);
      config.push().apns().ifPresent(this::lookAt);
    }
  }

  /**
   * @throws StartFailure listing every problem, one per line
   */
  static void require(Config config, InstantSource clock) throws StartFailure {
    List<String> problems = new NamedFiles(config, clock).problems();
    if (!problems.isEmpty()) {
      throw new StartFailure(String.join("\n", problems));
    }
  }

  private void lookAt(HttpConfig.Tls tls) {
    try {
      ServerCertificate.read(tls)
          .warning(clock.instant())
          .ifPresent(text -> warnings.add("http.tls-certificate: " + text));
    } catch (ConfigException e) {
      problems.addAll(e.problems());
    }
  }

  private void lookAtAuthority(String authority) {
    try {
      Authorities.read(CassandraConfig.AUTHORITY, authority);
    } catch (ConfigException e) {
      problems.addAll(e.problems());
    }
  }

  private void lookAt(PushConfig.Fcm fcm) {
    lookAt(
        "push.fcm-key-file",
        fcm.keyFile(),
        () -> new FcmService(new HttpService(), fcm, clock).close());
  }

  private void lookAt(PushConfig.Apns apns) {
    lookAt(
        "push.apns-key-file",
        apns.keyFile(),
        () -> new ApnsService(new HttpService(), apns, clock).close());
  }

  private void lookAt(String setting, Path file, Use use) {
    try {
      use.read();
    } catch (FileSystemException e) {
      problems.add(setting + ": " + SettingFile.why(file, e));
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
