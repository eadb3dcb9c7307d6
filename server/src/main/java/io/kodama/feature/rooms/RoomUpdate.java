package io.kodama.feature.rooms;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.core.protocol.ApplicationData;
import io.kodama.core.room.MembershipChange;
import io.kodama.core.room.RoomSettingsChange;
import io.kodama.core.store.Actor;
import io.kodama.feature.rooms.RoomAdminStore.TransferResult;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Changes of a room that apply together or not at all. A null component is left unchanged.
 *
 * @param expectedData what the room's data must be; null to skip the check
 */
record RoomUpdate(
    RoomId room,
    @Nullable UserId owner,
    @Nullable JsonNode data,
    @Nullable Boolean archived,
    @Nullable JsonNode expectedData) {

  sealed interface Result {
    /** If the transfer of ownership was rejected, nothing has changed. */
    record Attempted(TransferResult transfer, boolean changedData, boolean changedArchived)
        implements Result {}

    record PreconditionFailed() implements Result {}
  }

  Result apply(Database database, Actor by, Instant now) {
    RoomSettingsChange settings = new RoomSettingsChange(database, room);
    return database.transact(
        "change room " + room, connection -> apply(connection, settings, by, now));
  }

  private Result apply(Connection connection, RoomSettingsChange settings, Actor by, Instant now)
      throws SQLException {
    // First, because a user is always locked before a room.
    MembershipChange membership =
        owner == null ? null : new MembershipChange(connection, room, owner);
    if (expectedData != null
        && !ApplicationData.isSame(expectedData, settings.lockData(connection).orElse(null))) {
      return new Result.PreconditionFailed();
    }
    TransferResult transfer =
        owner == null || membership == null
            ? new TransferResult.Unchanged()
            : RoomAdminStore.transferOwnership(connection, membership, room, owner, by, now);
    boolean proceeds =
        transfer instanceof TransferResult.Done || transfer instanceof TransferResult.Unchanged;
    return new Result.Attempted(
        transfer,
        proceeds && data != null && settings.setData(connection, ApplicationData.toStored(data)),
        proceeds
            && archived != null
            && RoomAdminStore.setArchived(connection, room, archived, by, now));
  }
}
