package io.kodama.feature.integrations.incoming;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.core.rest.ApiException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Describes a GitHub event in one message: a line with the actor, the repository and one link,
 * followed by a quote with the comment or the commits. The private methods return null for an event
 * that is not worth a message.
 */
final class GitHubEventFormatter {

  /**
   * In UTF-16 code units. The web app collapses a longer message, and its cut could expose the
   * content of a code span. The first line always fits, because each of its fields is truncated.
   */
  static final int MAX_LENGTH = 1_600;

  private static final int MAX_COMMITS = 5;
  private static final int MAX_SUBJECT_LENGTH = 72;
  private static final String QUOTE = "\n> ";

  private final GitHubPayload payload;

  private GitHubEventFormatter(JsonNode payload) {
    this.payload = new GitHubPayload(payload);
  }

  /**
   * Returns the Markdown of the message, or empty if the event posts none.
   *
   * @throws ApiException if the message would lack its repository, branch or tag
   */
  static Optional<String> format(String event, JsonNode payload) {
    return Optional.ofNullable(new GitHubEventFormatter(payload).describe(event));
  }

  private @Nullable String describe(String event) {
    String action = payload.raw("/action");
    return switch (action.isEmpty() ? event : event + "." + action) {
      case "ping" -> ping();
      case "push" -> push();
      case "pull_request.opened" ->
          pullRequest(payload.is("/pull_request/draft") ? "opened draft" : "opened");
      case "pull_request.ready_for_review" ->
          "%s marked pull request %s as ready for review%s"
              .formatted(
                  payload.actor(),
                  reference("/pull_request", "/pull_request"),
                  payload.title("/pull_request/title"));
      case "pull_request.closed" ->
          pullRequest(payload.is("/pull_request/merged") ? "merged" : "closed");
      case "pull_request.reopened" -> pullRequest("reopened");
      case "pull_request_review.submitted" -> review();
      case "pull_request_review_comment.created" -> comment("pull request", "/pull_request");
      case "issues.opened", "issues.closed", "issues.reopened" ->
          numbered(action + " issue", "/issue", "/issue");
      case "issue_comment.created" ->
          comment(
              payload.json().at("/issue/pull_request").isObject() ? "pull request" : "issue",
              "/issue");
      case "commit_comment.created" -> commitComment();
      case "discussion.created" -> numbered("started discussion", "/discussion", "/discussion");
      case "discussion_comment.created" -> comment("discussion", "/discussion");
      case "release.published" -> release();
      case "workflow_run.completed" -> workflowRun();
      case "deployment_status.created" -> deployment();
      default -> null;
    };
  }

  /** The webhook of an organization has no repository, and that of a GitHub App has neither. */
  private String ping() {
    String repository = payload.name("/repository/full_name");
    String organization = payload.name("/organization/login");
    String source =
        !repository.isEmpty()
            ? payload.link(repository, "/repository/html_url")
            : !organization.isEmpty() ? organizationLink(organization) : "GitHub";
    return "%s connected %s to this conversation".formatted(payload.actor(), source);
  }

  /** The event has only API URLs of the organization, but its page is beside the sender's. */
  private String organizationLink(String label) {
    String profile = payload.raw("/sender/html_url");
    String site = profile.substring(0, profile.lastIndexOf('/') + 1);
    return LiteralMarkdown.link(
        label, site.isEmpty() ? "" : site + payload.raw("/organization/login"));
  }

  private @Nullable String push() {
    String ref = payload.raw("/ref");
    boolean isTag = ref.startsWith("refs/tags/");
    // A merge queue creates and deletes a branch for each of its entries.
    if (!(isTag || ref.startsWith("refs/heads/"))
        || ref.startsWith("refs/heads/gh-readonly-queue/")) {
      return null;
    }
    String name = payload.ref("/ref");
    String kind = isTag ? "tag" : "branch";
    if (payload.is("/deleted")) {
      return "%s deleted %s %s in %s"
          .formatted(
              payload.actor(),
              kind,
              name,
              payload.link(payload.repository(), "/repository/html_url"));
    }
    JsonNode commits = payload.json().path("commits");
    int count = commits.isArray() && !isTag ? commits.size() : 0;
    String verb = payload.is("/forced") ? "force-pushed" : "pushed";
    String change;
    if (count > 0) {
      String target = payload.is("/created") ? "the new branch " + name : name;
      change = "%s %s to %s".formatted(verb, payload.link(commits(count), "/compare"), target);
    } else {
      change =
          "%s %s %s"
              .formatted(
                  payload.is("/created") ? "created" : verb, kind, payload.link(name, "/compare"));
    }
    return withCommits(
        "%s %s in %s".formatted(payload.actor(), change, payload.repository()), count);
  }

  /** Lists the newest commits first. GitHub sends the oldest first. */
  private String withCommits(String headline, int count) {
    List<String> lines = new ArrayList<>();
    for (int i = count - 1; i >= Math.max(0, count - MAX_COMMITS); i--) {
      String message = payload.raw("/commits/" + i + "/message").strip();
      String subject =
          LiteralMarkdown.text(message.lines().findFirst().orElse(""), MAX_SUBJECT_LENGTH);
      String line = (shortHash("/commits/" + i + "/id") + " " + subject).strip();
      if (!line.isEmpty()) {
        lines.add(QUOTE + line);
      }
    }
    for (; !lines.isEmpty(); lines.removeLast()) {
      int omitted = count - lines.size();
      String text =
          headline
              + String.join("", lines)
              + (omitted == 0 ? "" : QUOTE + "and " + omitted + " more");
      if (text.length() <= MAX_LENGTH) {
        return text;
      }
    }
    return headline;
  }

  private static String commits(int count) {
    return count == 1 ? "1 commit" : count + " commits";
  }

  private String shortHash(String pointer) {
    String hash = payload.raw(pointer);
    return hash.matches("\\p{XDigit}{7,64}") ? "`" + hash.substring(0, 7) + "`" : "";
  }

  private String pullRequest(String verb) {
    return numbered(verb + " pull request", "/pull_request", "/pull_request");
  }

  private @Nullable String review() {
    String verb =
        switch (payload.raw("/review/state")) {
          case "approved" -> "approved";
          case "changes_requested" -> "requested changes to";
          // GitHub also sends an empty review with each single review comment.
          default -> payload.raw("/review/body").isBlank() ? null : "reviewed";
        };
    return verb == null
        ? null
        : withExcerpt(numbered(verb + " pull request", "/pull_request", "/review"), "/review/body");
  }

  private String comment(String kind, String subject) {
    return withExcerpt(numbered("commented on " + kind, subject, "/comment"), "/comment/body");
  }

  private String commitComment() {
    String commit = ("commit " + shortHash("/comment/commit_id")).strip();
    return withExcerpt(
        "%s commented on %s in %s"
            .formatted(
                payload.actor(), payload.link(commit, "/comment/html_url"), payload.repository()),
        "/comment/body");
  }

  /**
   * @param subject the issue, pull request or discussion
   * @param target the object that the link opens
   */
  private String numbered(String action, String subject, String target) {
    return "%s %s %s%s"
        .formatted(
            payload.actor(), action, reference(subject, target), payload.title(subject + "/title"));
  }

  private String reference(String subject, String target) {
    return payload.link(
        payload.repository() + payload.number(subject + "/number"), target + "/html_url");
  }

  private String withExcerpt(String headline, String body) {
    String excerpt = payload.excerpt(body);
    String text = headline + QUOTE + excerpt;
    return excerpt.isEmpty() || text.length() > MAX_LENGTH ? headline : text;
  }

  private String release() {
    boolean hasOwnName = !payload.raw("/release/name").equals(payload.raw("/release/tag_name"));
    return "%s published %s %s of %s%s"
        .formatted(
            payload.actor(),
            payload.is("/release/prerelease") ? "pre-release" : "release",
            payload.link(payload.ref("/release/tag_name"), "/release/html_url"),
            payload.repository(),
            hasOwnName ? payload.title("/release/name") : "");
  }

  private @Nullable String workflowRun() {
    return switch (payload.raw("/workflow_run/conclusion")) {
      case "success" -> workflowRun("✅", "succeeded");
      case "failure", "startup_failure" -> workflowRun("❌", "failed");
      case "timed_out" -> workflowRun("❌", "timed out");
      default -> null;
    };
  }

  private String workflowRun(String icon, String result) {
    // The name of a run can be empty, or differ for each run.
    String name = payload.name("/workflow/name");
    String label =
        (name.isEmpty() ? "run" : name) + " " + payload.number("/workflow_run/run_number");
    boolean hasBranch = !payload.raw("/workflow_run/head_branch").isBlank();
    return "%s Workflow %s %s%s in %s, started by %s"
        .formatted(
            icon,
            payload.link(label.strip(), "/workflow_run/html_url"),
            result,
            hasBranch ? " on " + payload.ref("/workflow_run/head_branch") : "",
            payload.repository(),
            payload.actor());
  }

  private @Nullable String deployment() {
    return switch (payload.raw("/deployment_status/state")) {
      case "success" -> deployment("✅", "deployed");
      case "failure", "error" -> deployment("❌", "failed to deploy");
      default -> null;
    };
  }

  private String deployment(String icon, String verb) {
    String environment = payload.name("/deployment_status/environment");
    return "%s %s %s %s of %s to %s"
        .formatted(
            icon,
            payload.actor(),
            verb,
            payload.ref("/deployment/ref"),
            payload.repository(),
            payload.link(
                environment.isEmpty() ? "an environment" : environment,
                "/deployment_status/target_url"));
  }
}
