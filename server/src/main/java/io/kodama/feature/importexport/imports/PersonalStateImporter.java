package io.kodama.feature.importexport.imports;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.feature.importexport.personal.PersonalState;
import io.kodama.feature.importexport.personal.PersonalState.EmailPreference;
import io.kodama.feature.importexport.personal.PersonalState.Saved;
import io.kodama.feature.importexport.personal.PersonalState.Scheduled;
import io.kodama.feature.importexport.personal.PersonalState.SidebarLayout;
import io.kodama.feature.importexport.personal.PersonalStateStore.SavedRow;
import io.kodama.feature.importexport.personal.PersonalStateStore.ScheduledRow;
import io.kodama.feature.scheduled.SeriesBody;
import io.kodama.feature.sidebar.Sidebar;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Imports users' private state after all rooms. State that a user already has on this server stays.
 *
 * @param rooms the local room IDs by source ID
 */
record PersonalStateImporter(
    ImportDependencies ports,
    ImportSource source,
    ImportAccountMatcher accounts,
    Map<String, Long> rooms,
    ImportReport report) {

  void importAll(List<PersonalState> items) {
    long scheduled = items.stream().filter(Scheduled.class::isInstance).count();
    if (scheduled > 0) {
      report.note(
          "Scheduled messages that are not sent until their authors reschedule them: " + scheduled);
    }
    if (!ports.isDryRun()) {
      items.forEach(this::importItem);
    }
  }

  private void importItem(PersonalState item) {
    UserId user = accounts.userId(item.user());
    if (user == null) {
      skip(SkipReason.UNKNOWN_USER, "personal state", item);
      return;
    }
    switch (item) {
      case SidebarLayout layout -> importSidebar(user, layout);
      case EmailPreference email ->
          ports.personal().addEmailPreference(user, email.enabled(), email.language());
      case Saved saved -> importSaved(user, saved);
      case Scheduled message -> importScheduled(user, message);
    }
  }

  /** Revision 0 matches only a user who has no sidebar. */
  private void importSidebar(UserId user, SidebarLayout layout) {
    List<Sidebar.Section> sections =
        layout.sections().stream()
            .map(one -> new Sidebar.Section(one.name(), localRooms(one.rooms()), one.collapsed()))
            .toList();
    ports.sidebars().replace(user, 0, new Sidebar(sections, localRooms(layout.favorites())));
  }

  private List<RoomId> localRooms(List<String> ids) {
    return ids.stream()
        .map(rooms::get)
        .filter(Objects::nonNull)
        .distinct()
        .limit(Sidebar.MAX_ROOMS)
        .map(RoomId::new)
        .toList();
  }

  /** An overdue reminder is shown as due, but sends no notification. */
  private void importSaved(UserId user, Saved saved) {
    RoomId room = joinedRoom(user, saved.room());
    Long seq = findSeq(room, saved.room(), saved.message());
    if (room == null || seq == null) {
      skip(SkipReason.NO_TARGET, "a saved message", saved);
      return;
    }
    Instant remindAt = saved.remindAt();
    SavedRow row =
        remindAt != null && remindAt.isBefore(ports.clock().instant())
            ? new SavedRow(room, seq, null, remindAt)
            : new SavedRow(room, seq, remindAt, saved.remindedAt());
    ports
        .personal()
        .addSaved(
            user, sourceId(saved.room(), "saved/" + saved.user() + "/" + saved.message()), row);
  }

  private void importScheduled(UserId user, Scheduled message) {
    RoomId room = joinedRoom(user, message.room());
    Long thread = findSeq(room, message.room(), message.thread());
    if (room == null || (thread == null && message.thread() != null)) {
      skip(SkipReason.NO_TARGET, "a scheduled message", message);
      return;
    }
    UUID clientId = sourceId(message.room(), "scheduled/" + message.id());
    ObjectNode body =
        message
            .body()
            .deepCopy()
            .put("client_id", clientId.toString())
            .put("thread_seq", thread)
            .put("quote_seq", findSeq(room, message.room(), message.quote()));
    SeriesBody.replaceAssignees(body, assignee -> accounts.userId(assignee.toString()), user);
    ports
        .personal()
        .addScheduled(user, new ScheduledRow(room, clientId, message.sendAt(), body.toString()));
  }

  private @Nullable RoomId joinedRoom(UserId user, String sourceRoom) {
    Long id = rooms.get(sourceRoom);
    return id != null && ports.rooms().findMembership(new RoomId(id), user).isPresent()
        ? new RoomId(id)
        : null;
  }

  private @Nullable Long findSeq(
      @Nullable RoomId room, String sourceRoom, @Nullable String message) {
    if (room == null || message == null) {
      return null;
    }
    UUID id = sourceId(sourceRoom, message);
    return ports.imports().findImportedMessages(room, List.of(id)).get(id);
  }

  private UUID sourceId(String sourceRoom, String item) {
    return ImportItem.idOf(source, sourceRoom, item, 1);
  }

  private void skip(SkipReason reason, String subject, PersonalState item) {
    report.skipped(
        ImportReport.Kind.OTHER,
        reason,
        subject + " of user " + ImportContents.localId(item.user()));
  }
}
