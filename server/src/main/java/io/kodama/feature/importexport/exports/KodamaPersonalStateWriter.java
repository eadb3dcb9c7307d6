package io.kodama.feature.importexport.exports;

import static io.kodama.feature.importexport.exports.JsonLinesWriter.epochMillis;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.rest.ApiJson;
import io.kodama.feature.importexport.personal.PersonalState.EmailPreference;
import io.kodama.feature.importexport.personal.PersonalStateStore.SavedRow;
import io.kodama.feature.importexport.personal.PersonalStateStore.ScheduledRow;
import io.kodama.feature.sidebar.Sidebar;
import io.kodama.model.UserId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Writes a user's sidebar, email preference, and saved and scheduled messages in the Kodama format.
 */
record KodamaPersonalStateWriter(
    ExportDependencies ports, JsonLinesWriter lines, ExportOmissions omissions) {

  private static final List<String> OMITTED_FIELDS =
      List.of("file_ids", "forward", "buttons", "preset");

  void write(UserId user) throws IOException {
    Sidebar sidebar = ports.sidebars().find(user).sidebar();
    if (!sidebar.equals(Sidebar.EMPTY)) {
      lines.write(
          "sidebar",
          ApiJson.read(ApiJson.write(sidebar), ObjectNode.class).put("user", user.toString()));
    }
    Optional<EmailPreference> email = ports.personal().findEmailPreference(user);
    if (email.isPresent()) {
      lines.write("email_notifications", email.get());
    }
    for (SavedRow saved : ports.personal().listSaved(user)) {
      lines.write(
          "saved",
          Map.of(
              "user", user.toString(),
              "room", saved.room().toString(),
              "seq", saved.seq(),
              "remind_at", epochMillis(saved.remindAt()),
              "reminded_at", epochMillis(saved.remindedAt())));
    }
    for (ScheduledRow message : ports.personal().listScheduled(user)) {
      writeScheduled(user, message);
    }
  }

  private void writeScheduled(UserId user, ScheduledRow message) throws IOException {
    ObjectNode line =
        ApiJson.read(message.body().getBytes(StandardCharsets.UTF_8), ObjectNode.class);
    if (OMITTED_FIELDS.stream().anyMatch(field -> !line.path(field).isEmpty())) {
      omissions.add(
          ExportOmissions.Reason.SCHEDULED, "user " + user + " in room " + message.room());
    }
    if (!line.path("content").asText().isEmpty()) {
      line.remove(OMITTED_FIELDS)
          .put("user", user.toString())
          .put("room", message.room().toString())
          .put("client_id", message.clientId().toString())
          .put("send_at", message.sendAt().toEpochMilli());
      lines.write("scheduled", line);
    }
  }
}
