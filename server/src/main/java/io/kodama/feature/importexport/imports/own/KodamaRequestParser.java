package io.kodama.feature.importexport.imports.own;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.feature.importexport.imports.SourceRequest;
import io.kodama.feature.importexport.imports.SourceRequest.SourceAssignee;
import io.kodama.model.MessageRequest;
import io.kodama.model.MessageRequest.Kind;
import io.kodama.model.MessageRequest.Status;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the task or approval of an exported message. */
final class KodamaRequestParser {

  private KodamaRequestParser() {}

  /**
   * @throws IllegalArgumentException if a value is invalid
   */
  static SourceRequest read(JsonNode request) {
    Kind kind =
        KodamaExportFields.enumValue(request.path("kind"), Kind.class)
            .orElseThrow(() -> new IllegalArgumentException("a request must have a kind"));
    List<SourceAssignee> assignees =
        request.path("assignees").valueStream().map(each -> assignee(each, kind)).toList();
    if (assignees.isEmpty() || assignees.size() > MessageRequest.MAX_ASSIGNEES) {
      throw new IllegalArgumentException("invalid number of assignees");
    }
    Long dueDay = day(KodamaExportFields.text(request.path("due_date")));
    return new SourceRequest(
        kind,
        request.hasNonNull("requester") ? KodamaExportFields.id(request.path("requester")) : null,
        assignees,
        kind == Kind.APPROVAL || request.path("needs_all").asBoolean(),
        dueDay,
        dueDay == null ? KodamaExportFields.millis(request.path("due_at")) : 0);
  }

  private static SourceAssignee assignee(JsonNode assignee, Kind kind) {
    Status status =
        KodamaExportFields.enumValue(assignee.path("status"), Status.class).orElse(Status.OPEN);
    if (status.isResponse() && (status == Status.DONE) != (kind == Kind.TASK)) {
      throw new IllegalArgumentException("invalid response to a request");
    }
    return new SourceAssignee(
        KodamaExportFields.id(assignee.path("user")),
        status,
        status.isResponse() ? KodamaExportFields.millis(assignee.path("responded_at")) : 0);
  }

  private static @Nullable Long day(@Nullable String date) {
    try {
      if (date != null && date.length() != "2027-01-31".length()) {
        throw new IllegalArgumentException("invalid due date");
      }
      return date == null ? null : LocalDate.parse(date).toEpochDay();
    } catch (DateTimeParseException e) {
      throw new IllegalArgumentException("invalid due date", e);
    }
  }
}
