package io.kodama.app.doctor;

import io.kodama.app.BackupMonitor;
import io.kodama.app.ConfigFileValidator;
import io.kodama.app.DiskMonitor;
import io.kodama.app.Installation;
import io.kodama.app.OldProcess;
import io.kodama.app.Preflight;
import io.kodama.app.backup.BackupConfig;
import io.kodama.app.backup.BackupSettings;
import io.kodama.app.backup.NightlyBackups;
import io.kodama.core.ingest.QueuePolicySettings;
import io.kodama.core.rules.BackendSettings;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.uploads.UploadSettings;
import io.kodama.feature.health.ClockSkewProbe;
import io.kodama.feature.health.Finding;
import io.kodama.feature.health.FindingStore;
import io.kodama.feature.health.HealthCheck;
import io.kodama.feature.health.HealthProbe;
import io.kodama.feature.health.HealthProbes;
import io.kodama.feature.health.HealthProblem;
import io.kodama.feature.health.HealthTexts;
import io.kodama.feature.health.Symptom;
import io.kodama.feature.ldap.LdapSettings;
import io.kodama.feature.mailbox.MailboxSettings;
import io.kodama.feature.models.ModelSettings;
import io.kodama.feature.signin.oidc.OpenIdProviderSettings;
import io.kodama.platform.config.Composition;
import io.kodama.platform.config.Config;
import io.kodama.platform.config.ConfigException;
import io.kodama.platform.config.HttpConfig;
import io.kodama.platform.jobs.Backlog;
import io.kodama.platform.mail.MailSettings;
import io.kodama.platform.mail.smtp.SmtpMailTransport;
import io.kodama.platform.preflight.Requirement;
import io.kodama.platform.preflight.UnmetRequirement;
import io.kodama.platform.runtime.DiskSpace;
import io.kodama.platform.runtime.StartupException;
import io.kodama.platform.telemetry.Metrics;
import io.kodama.platform.tls.ServerCertificate;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * Diagnoses an installation, whether or not its servers and its database work. It runs the health
 * checks that need no server, and reads the servers' findings for the others. Single use; blocks.
 */
public final class Doctor {

  /** Includes the stored settings once the database is open. */
  private Config config;

  private final InstantSource clock;
  private final Diagnosis diagnosis;
  private final Map<HealthCheck, HealthProbe> probes = new EnumMap<>(HealthCheck.class);
  private final OwnershipDiagnosis ownership = new OwnershipDiagnosis(probes);
  private List<Finding> findings = List.of();
  private final List<OldProcess> oldProcesses = new ArrayList<>();
  private final List<UnmetRequirement> unmet = new ArrayList<>();
  private boolean serverRunning;

  public Doctor(Config config, InstantSource clock, Diagnosis diagnosis) {
    this.config = config;
    this.clock = clock;
    this.diagnosis = diagnosis;
  }

  public void run() {
    checkReferencedFiles();
    boolean hasDatabase = checkRequirements() && checkDatabase();
    if (config.composition() == Composition.CLUSTER) {
      serverRunning =
          new ClusterDiagnosis(config, clock, diagnosis)
              .run(oldProcesses::addAll, unmet::addAll, ownership);
      if (!oldProcesses.isEmpty()) {
        diagnosis.note("versions", OldProcess.describe(oldProcesses));
      }
    } else if (hasDatabase && !serverRunning) {
      diagnosis.note("server", "Not running.");
    }
    if (serverRunning) {
      new LocalServerDiagnosis(config.http(), diagnosis).run();
    }
    probes.put(HealthCheck.DISK, DiskMonitor.probe(config, DiskSpace.of(config.dataDir())));
    BackupConfig backup = config.get(BackupSettings.GROUP);
    if (backup.s3().isEmpty() && !backup.dir().toString().isEmpty()) {
      addBackupProbe(() -> BackupMonitor.backupTimesIn(backup.dir()));
    }
    config
        .get(MailSettings.GROUP)
        .map(SmtpMailTransport::new)
        .ifPresent(
            smtp ->
                probes.put(
                    HealthCheck.EMAIL,
                    HealthProbes.email(smtp::testConnection, () -> Backlog.EMPTY)));
    for (HealthCheck check : HealthCheck.values()) {
      if (check == HealthCheck.REQUIREMENTS && !unmet.isEmpty()) {
        unmet.forEach(diagnosis::problem);
      } else {
        report(check, hasDatabase && serverRunning);
      }
    }
  }

  private void checkReferencedFiles() {
    List<String> problems = new ConfigFileValidator(config, clock).problems();
    if (problems.isEmpty()) {
      diagnosis.ok("settings", "");
      config
          .http()
          .tls()
          .filter(tls -> Files.exists(tls.certificate()))
          .ifPresent(this::addCertificateProbe);
    } else {
      diagnosis.problem(
          "settings",
          "A file that the settings refer to is unusable.",
          String.join("\n", problems),
          "Correct the file or the setting.");
    }
  }

  private void addCertificateProbe(HttpConfig.Tls files) {
    try {
      ServerCertificate certificate = ServerCertificate.read(files);
      probes.put(
          HealthCheck.CERTIFICATE,
          HealthProbes.certificate(certificate.overdueAt(), certificate.expiresAt()));
    } catch (ConfigException e) {
      diagnosis.problem(
          "certificate",
          "The certificate is unusable.",
          String.join("\n", e.problems()),
          "See docs/install/https.md.");
    }
  }

  /** Returns whether the database can be opened. */
  private boolean checkRequirements() {
    if (config.composition() == Composition.EMBEDDED) {
      return true;
    }
    try {
      Preflight preflight = Preflight.run(config, Duration.ZERO);
      unmet.addAll(preflight.unmet());
      probes.put(HealthCheck.REQUIREMENTS, (_, _) -> Optional.empty());
      return !preflight.preventsStart() && !preflight.fails(Requirement.CREATE_PRIVILEGE);
    } catch (StartupException | RuntimeException e) {
      diagnosis.problem(
          "database",
          "The database cannot be used.",
          String.valueOf(e.getMessage()),
          "Check db.url, db.user, db.password and PostgreSQL's log.");
      return false;
    }
  }

  private boolean checkDatabase() {
    try (Installation installation = Installation.open(config)) {
      ChatDatabase database = installation.stores().database();
      serverRunning = installation.isServerRunning();
      config = installation.settings().current().config();
      probes.put(
          HealthCheck.CONFIG,
          HealthProbes.storedSettings(installation.settings().current()::problems));
      probes.put(HealthCheck.CLOCK, new ClockSkewProbe(installation.clock()));
      findings = new FindingStore(database).list();
      oldProcesses.addAll(OldProcess.fromSessions(database));
      diagnosis.attach("database.txt", new DatabaseDiagnosis(database).describe());
      if (config.get(BackupSettings.GROUP).s3().isPresent()) {
        addS3BackupProbe(database);
      }
      ownership.readDatabase(config, database, diagnosis);
      diagnosis.ok("database", "");
      return true;
    } catch (StartupException | RuntimeException e) {
      diagnosis.problem(
          "database",
          "The database cannot be used.",
          e instanceof StartupException
              ? String.valueOf(e.getMessage())
              : StartupException.rootMessage(e),
          "Check PostgreSQL's log and the free disk space. If the database is damaged, restore a backup (docs/admin/backup.md).");
      return false;
    }
  }

  private void addS3BackupProbe(ChatDatabase database) {
    try (Metrics metrics = new Metrics();
        NightlyBackups backups = NightlyBackups.of(config, database, metrics, clock).orElse(null)) {
      if (backups != null) {
        addBackupProbe(backups::times);
      }
    }
  }

  private void addBackupProbe(Callable<List<Instant>> times) {
    try {
      Optional<Instant> newest = times.call().stream().max(Comparator.naturalOrder());
      // Only the server knows when its first nightly backup is due.
      if (newest.isPresent() || config.get(BackupSettings.GROUP).at().isEmpty()) {
        probes.put(HealthCheck.BACKUP, HealthProbes.backup(newest, Optional.empty(), Instant.MIN));
      }
    } catch (Exception e) {
      probes.put(
          HealthCheck.BACKUP,
          (_, _) ->
              Optional.of(
                  new Symptom(
                      HealthProblem.BACKUP_OVERDUE, "", "Failed to list the backups: " + e)));
    }
  }

  /**
   * Reports this command's result and the servers' findings. A new result replaces the finding that
   * a stopped server left.
   */
  private void report(HealthCheck check, boolean findingsAreCurrent) {
    List<Finding> reported = new ArrayList<>(findings);
    reported.removeIf(found -> found.problem().check() != check);
    Optional<Finding> own =
        reported.stream().filter(found -> found.node().equals(config.serverName())).findFirst();
    HealthProbe probe = probes.get(check);
    Optional<Symptom> symptom = probe == null ? Optional.empty() : probe.run(clock.instant(), own);
    if (symptom.isPresent() || (probe != null && !findingsAreCurrent)) {
      own.ifPresent(reported::remove);
    }
    symptom.ifPresent(found -> diagnosis.problem(found, ""));
    reported.forEach(
        found ->
            diagnosis.problem(
                found.symptom(),
                "Reported by %s at %s".formatted(found.node(), HealthTexts.time(found.seenAt()))));
    if (symptom.isEmpty() && reported.isEmpty()) {
      (probe == null ? reasonNotChecked(check, findingsAreCurrent) : Optional.<String>empty())
          .ifPresentOrElse(
              reason -> diagnosis.note(check.id(), reason), () -> diagnosis.ok(check.id(), ""));
    }
  }

  private Optional<String> reasonNotChecked(HealthCheck check, boolean findingsAreCurrent) {
    Optional<String> notConfigured = Optional.of("Not configured.");
    Optional<String> needsServer =
        findingsAreCurrent
            ? Optional.empty()
            : Optional.of("Not checked without a working server.");
    return switch (check) {
      case BACKUP ->
          Optional.of(
              config.get(BackupSettings.GROUP).at().isPresent()
                  ? "No nightly backup was found yet."
                  : "Not configured. Set backup.at, or set backup.dir to the directory of your own backups.");
      case CERTIFICATE ->
          config.http().tls().isEmpty() ? notConfigured : Optional.of("Not checked.");
      case OWNERSHIP, MESSAGE_LOSS ->
          Optional.of(
              config.composition() == Composition.CLUSTER ? "Not checked." : "Only for clusters.");
      case QUEUE_POLICY ->
          config.get(QueuePolicySettings.GROUP).isEmpty()
              ? notConfigured
              : Optional.of("Not checked.");
      case EMAIL -> notConfigured;
      case REQUIREMENTS ->
          config.composition() == Composition.EMBEDDED
              ? Optional.empty()
              : Optional.of("Not checked.");
      case DIRECTORY -> config.get(LdapSettings.GROUP).isEmpty() ? notConfigured : needsServer;
      case SSO_LOGOUT ->
          config.get(OpenIdProviderSettings.GROUP).isEmpty() ? notConfigured : needsServer;
      case API_KEYS, CLOCK, CONFIG, DISK, JOBS, SEARCH, SKIPPED_ITEMS -> needsServer;
      case BACKEND_WEBHOOK ->
          config.get(BackendSettings.GROUP).webhook().isEmpty() ? notConfigured : needsServer;
      case MAILBOX -> config.get(MailboxSettings.GROUP).isEmpty() ? notConfigured : needsServer;
      case MODEL -> config.get(ModelSettings.GROUP).isConnected() ? needsServer : notConfigured;
      case SCANNER ->
          config.get(UploadSettings.GROUP).scanner().isEmpty() ? notConfigured : needsServer;
    };
  }
}
