package io.kodama.feature.ldap;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.util.StdConverter;
import io.kodama.core.rest.ApiJson;
import io.kodama.platform.runtime.RemoteText;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a sync. After a dry run or a stopped sync, the counts and changes are those that
 * were planned.
 *
 * @param error why the sync stopped or failed
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SyncReport(
    State state,
    @JsonDeserialize(converter = SyncReport.InstantParser.class) Instant finishedAt,
    @Nullable String error,
    UserCounts users,
    GroupCounts groups,
    List<String> changes,
    List<Problem> problems,
    int problemsCount) {
  private static final int MAX_STORED_ITEMS = 100;

  public SyncReport {
    error = error == null ? null : RemoteText.sanitize(error);
    changes = changes.stream().map(RemoteText::sanitize).toList();
  }

  public enum State {
    @JsonProperty("done")
    DONE,
    /** The removal threshold was exceeded, and nothing was changed. */
    @JsonProperty("stopped")
    STOPPED,
    @JsonProperty("failed")
    FAILED
  }

  public record UserCounts(int created, int updated, int deactivated, int reactivated) {}

  public record GroupCounts(int created, int updated, int deleted) {}

  /** A problem with one entry, which does not stop the sync. */
  public record Problem(String dn, String detail) {

    public Problem {
      dn = RemoteText.sanitize(dn);
      detail = RemoteText.sanitize(detail);
    }
  }

  static final class InstantParser extends StdConverter<String, Instant> {
    @Override
    public Instant convert(String text) {
      return Instant.parse(text);
    }
  }

  static SyncReport failed(String error, Instant now) {
    return new SyncReport(
        State.FAILED,
        now,
        error,
        new UserCounts(0, 0, 0, 0),
        new GroupCounts(0, 0, 0),
        List.of(),
        List.of(),
        0);
  }

  /** Returns the counts as one line. */
  public String summary() {
    return "Users: %d created, %d updated, %d deactivated, %d reactivated. Groups: %d created, %d updated, %d deleted. Problems: %d."
        .formatted(
            users.created(),
            users.updated(),
            users.deactivated(),
            users.reactivated(),
            groups.created(),
            groups.updated(),
            groups.deleted(),
            problemsCount);
  }

  /** Returns the stored form, which has only the first changes and problems. */
  String toJson() {
    return new String(
        ApiJson.write(
            new SyncReport(
                state,
                finishedAt,
                error,
                users,
                groups,
                changes.stream().limit(MAX_STORED_ITEMS).toList(),
                problems.stream().limit(MAX_STORED_ITEMS).toList(),
                problemsCount)),
        StandardCharsets.UTF_8);
  }

  static @Nullable SyncReport fromJson(@Nullable String json) {
    return json == null
        ? null
        : ApiJson.read(json.getBytes(StandardCharsets.UTF_8), SyncReport.class);
  }
}
