package io.kodama.feature.importexport.personal;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One item of a user's private state in an export. All IDs are those of the source system. */
public sealed interface PersonalState {

  String user();

  record SidebarLayout(String user, List<Section> sections, List<String> favorites)
      implements PersonalState {

    public record Section(String name, List<String> rooms, boolean collapsed) {}
  }

  record EmailPreference(String user, boolean enabled, @Nullable String language)
      implements PersonalState {}

  record Saved(
      String user,
      String room,
      String message,
      @Nullable Instant remindAt,
      @Nullable Instant remindedAt)
      implements PersonalState {}

  /**
   * @param body the fields of the HTTP API's message body that contain no sequence number, and no
   *     ID but those of assignees
   */
  record Scheduled(
      String user,
      String room,
      String id,
      Instant sendAt,
      @Nullable String thread,
      @Nullable String quote,
      ObjectNode body)
      implements PersonalState {}
}
