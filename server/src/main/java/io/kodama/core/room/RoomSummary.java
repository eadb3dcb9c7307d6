package io.kodama.core.room;

import io.kodama.core.room.MemberStateStore.MemberState;
import io.kodama.core.user.ProfileStore.UserProfile;
import io.kodama.model.EventPublishers;
import io.kodama.model.Message;
import io.kodama.model.Role;
import io.kodama.model.Room;
import org.jspecify.annotations.Nullable;

/**
 * A room as one of its members sees it.
 *
 * @param retentionDays null if the server's default applies
 * @param lastMessage the newest message of the main timeline
 * @param peer the other member of a direct room
 */
public record RoomSummary(
    Room room,
    EventPublishers eventsFrom,
    @Nullable Integer retentionDays,
    Role role,
    long readSeq,
    long unread,
    @Nullable Message lastMessage,
    @Nullable UserProfile peer,
    MemberState state) {

  RoomSummary withLastMessage(@Nullable Message message) {
    return new RoomSummary(
        room, eventsFrom, retentionDays, role, readSeq, unread, message, peer, state);
  }
}
