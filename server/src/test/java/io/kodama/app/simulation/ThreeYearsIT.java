package io.kodama.app.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.LogCapture;
import io.kodama.app.TestServers;
import io.kodama.platform.runtime.FileTree;
import io.kodama.releases.ExternalServices;
import io.kodama.releases.Release;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import jakarta.mail.internet.MimeMessage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs an embedded server through three years without a restart. Each period has one workday and
 * then jumps ahead in five steps. Every second period ends with a nightly backup and the health
 * checks. The first year has a full disk and a damaged search index. In the third year, only what
 * the manual lists may grow.
 */
@Requires(Program.TMPFS)
class ThreeYearsIT {

  private static final String ADMIN_EMAIL = "ann@example.com";
  private static final String DISK_FULL = "The disk is full, so messages are rejected";
  private static final String BACKUP_FAILED = "The nightly backup failed";
  private static final String SEARCH_FAILED = "Search is not working properly";

  @TempDir private Path folder;
  @AutoClose private ExternalServices services;
  private SimulatedServer server;
  private SimulatedUser admin;
  private Diary diary;
  private Workday workday;
  private int periodDays;
  private int workdays;
  private final List<String> expectedNotices = new ArrayList<>();

  @Test
  @Tag("system")
  void shouldRunUnattendedWithQuarterlyUse() throws Exception {
    simulate(4);
  }

  @Test
  @Tag("long")
  void shouldRunUnattendedWithMonthlyUse() throws Exception {
    simulate(12);
  }

  private void simulate(int periodsPerYear) throws Exception {
    periodDays = Math.ceilDiv(366, periodsPerYear);
    services = new ExternalServices();
    Path template = TestServers.initDataDirectory(Files.createDirectory(folder.resolve("data")));
    try (SmallDisk disk = new SmallDisk(Files.createDirectory(folder.resolve("disk")));
        SimulatedServer started = new SimulatedServer(disk.copy(template), settings())) {
      server = started;
      createTeam();

      runPeriods(periodsPerYear / 2);
      surviveFullDisk(disk);
      surviveDamagedIndex();
      runPeriods(periodsPerYear / 2 + periodsPerYear);
      runYearWithoutGrowth(periodsPerYear);
      diary.verify();
      assertEmailedNotices();

      List<Path> backups = FileTree.list(server.directory().resolve("backups"), "kodama-*");
      assertThat(backups).hasSize(2);
      server.restore(Collections.max(backups), folder.resolve("disk/restored"));
      diary.verify();
    }
  }

  private Map<String, String> settings() {
    Map<String, String> settings = services.settings(Release.latest());
    settings.keySet().removeIf(name -> name.startsWith("openid.")); // its tokens use the real time
    settings.put("push.wait", "0s"); // measured in real time, so it would outlast the jumps
    settings.put("ldap.sync.interval", "1d");
    settings.put("health.notify", "true");
    settings.put("backup.at", "03:30");
    settings.put("backup.keep", (2 * periodDays + 10) + "d");
    settings.put("auth.refresh-ttl", (periodDays + 10) + "d");
    return settings;
  }

  private void createTeam() {
    admin = new SimulatedUser(server, "ann", Map.of());
    admin.call("PATCH", "/admin/users/" + admin.id(), Map.of("email", ADMIN_EMAIL));
    SimulatedUser member = new SimulatedUser(server, "bob", Map.of());
    diary = new Diary(server, admin, member);
    workday = new Workday(server, services, admin, member);
  }

  private void runPeriods(int count) throws Exception {
    for (int i = 0; i < count; i++) {
      int day = server.day();
      diary.write();
      workday.run();
      workdays++;
      server.runJobs();
      server.skipDays(3);
      server.runJobsUntil(() -> workday.assertScheduledMessageWasSent(day));
      // The short steps let the queues finish the work that retention has caused.
      for (int days : List.of(periodDays - 9, 2, 2, 2)) {
        server.skipDays(days);
        server.runJobs();
      }
      admin.get("/rooms"); // refreshes the session before the backup, so that it survives a restore

      diary.verifySearch();
      if (workdays % 2 == 0) {
        server.runNight();
        assertThat(admin.get("/admin/health").get("problems")).as("day %d", server.day()).isEmpty();
      }
    }
  }

  private void surviveFullDisk(SmallDisk disk) throws Exception {
    disk.leaveFree(12_000_000);
    for (int night = 0; night < 3; night++) {
      server.skipDays(1);
      server.runNight();
    }
    expectNotices("Problem: " + DISK_FULL, "Problem: " + BACKUP_FAILED);
    diary.verify();

    disk.fill();
    assertThat(admin.tryUpload(diary.permanentRoom(), "No space").status()).isEqualTo(503);
    server.tryJobs();

    disk.enlarge();
    server.skipDays(1);
    diary.verify();
    server.runNight();
    expectNotices("Resolved: " + DISK_FULL, "Resolved: " + BACKUP_FAILED);
  }

  private void surviveDamagedIndex() throws Exception {
    try (Stream<Path> files = Files.walk(server.directory().resolve("search"))) {
      for (Path file : files.filter(path -> path.toString().endsWith(".cfs")).toList()) {
        Files.write(file, new byte[100], StandardOpenOption.WRITE);
      }
    }
    // A large index takes minutes to rebuild. A faster repair would not be reported.
    server.run("search-index-maintenance");
    server.checkHealth();
    expectNotices("Problem: " + SEARCH_FAILED);

    diary.verify();
    server.run("search-index-maintenance");
    server.checkHealth();
    expectNotices("Resolved: " + SEARCH_FAILED);
  }

  /** A busy machine may cause a single warning, but no line may recur in every period. */
  private void runYearWithoutGrowth(int periods) throws Exception {
    Map<String, Long> before = footprint();
    Path postgresLog = server.directory().resolve("postgres/postgres.log");
    int loggedBefore = Files.readAllLines(postgresLog).size();
    try (LogCapture log = new LogCapture()) {
      runPeriods(periods);
      assertThat(log.messages())
          .as("the log, without sign-ups, backups and the notifications of push.log")
          .filteredOn(
              line ->
                  !line.matches(
                      "(new account|Wrote the backup|Copying \\d+ uploads|notification:) .*"))
          .hasSizeLessThan(periods);
    }
    assertThat(Files.readAllLines(postgresLog)).hasSizeLessThan(loggedBefore + periods);
    assertThat(footprint())
        .allSatisfy(
            (name, size) -> assertThat(size).as(name).isLessThanOrEqualTo(before.get(name)));
  }

  private Map<String, Long> footprint() throws Exception {
    return Footprint.of(server, workdays * Diary.PERMANENT_FILES);
  }

  /** Asserts that the administrator has received these notices and the earlier ones, once each. */
  private void expectNotices(String... subjects) throws Exception {
    expectedNotices.addAll(List.of(subjects));
    server.run("health-notifications");
    assertEmailedNotices();
    String sender = admin.get("/users?query=kodama-health").findPath("user_id").asText();
    String room =
        admin
            .call("POST", "/rooms", Map.of("room_type", "direct", "member_ids", List.of(sender)))
            .text("room_id");
    assertThat(admin.get("/rooms/" + room + "/messages").findValuesAsText("content"))
        .map(content -> content.lines().findFirst().orElseThrow().replace("**", ""))
        .containsExactlyInAnyOrderElementsOf(expectedNotices);
  }

  private void assertEmailedNotices() throws Exception {
    List<String> subjects = new ArrayList<>();
    for (MimeMessage email : services.emails()) {
      if (email.getHeader("To", ",").contains(ADMIN_EMAIL)
          && email.getSubject().matches("(Problem|Resolved): .*")) {
        subjects.add(email.getSubject());
      }
    }
    assertThat(subjects).containsExactlyInAnyOrderElementsOf(expectedNotices);
  }
}
