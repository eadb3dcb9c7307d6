package io.kodama.platform.jobs;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.docs.GeneratedPage;
import io.kodama.docs.ServerConstants;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the {@link Job} constants, and that docs/reference/jobs.md lists them. */
class JobsReferenceTest {

  private static final List<Job> JOBS = ServerConstants.ofType(Job.class);

  @Test
  void shouldListAndDescribeEveryJob() throws Exception {
    String page = Files.readString(Path.of("../docs/reference/jobs.md"));
    GeneratedPage.assertCurrent(
        "jobs.md",
        "\n| Job | Interval | Description | Failure label |\n|---|---|---|---|\n"
            + JOBS.stream().map(job -> row(job, page)).sorted().collect(joining()));
    assertThat(JOBS)
        .filteredOn(job -> description(job, page).isEmpty())
        .as("jobs without a description")
        .isEmpty();
  }

  private static String description(Job job, String page) {
    return page.lines()
        .filter(line -> line.startsWith("| `" + job.name() + "` |"))
        .map(line -> line.split("\\|", -1)[3].strip())
        .collect(joining());
  }

  private static String row(Job job, String page) {
    String interval =
        job.interval()
            .toString()
            .substring(2)
            .replace("H", " h")
            .replace("M", " min")
            .replace("S", " s");
    String label = job.failureLabel().equals(job.name()) ? "" : "`" + job.failureLabel() + "`";
    return "| `%s` | %s | %s | %s |\n"
        .formatted(job.name(), interval, description(job, page), label);
  }

  @Test
  void shouldHaveUniqueNames() {
    assertThat(JOBS)
        .extracting(Job::name)
        .doesNotHaveDuplicates()
        .allMatch(name -> name.matches("[a-z0-9-]+"));
  }

  @Test
  void shouldKeepTheReleasedFailureLabels() {
    String released =
        """
        account-expiry acme api-keys appearances archive call-expiry call-messages call-reconciliation callout certificate
        connection-rebalancing departures disk-watch expiry file-remover file-store file-tally group-rooms import ldap-lease
        ldap-sync link-previews live-rights mailer missed-message-mailer push-decider push-direct push-dispatcher push-pruning
        reminders reports revocations samples scheduled-messages sending-rules slack-bots slack-cleanup slack-events slack-relay
        store-sweeper stream-expiry team-name upload-remover upload-sweeper watchers
        backup-watch nightly-backups push-connection push-sender search-editions search-index""";

    assertThat(JOBS).extracting(Job::failureLabel).contains(released.split("\\s+"));
  }
}
