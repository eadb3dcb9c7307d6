package io.kodama.feature.rooms;

import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rules.RoomPolicy;
import io.kodama.feature.rooms.RoomRoutes.CreateRoomRequest;
import io.kodama.model.EventPublishers;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import org.jspecify.annotations.Nullable;

/**
 * The settings in a request that creates a room. Each is null or false if it is omitted or has its
 * default value.
 */
record InitialSettings(
    @Nullable String topic,
    @Nullable Integer slowModeS,
    @Nullable EventPublishers eventsFrom,
    boolean membersManage) {

  /** Throws 422 for an invalid value, and for a setting that this kind of room cannot have. */
  static InitialSettings parse(CreateRoomRequest body, RoomType type, @Nullable String name) {
    String topic = body.topic() == null ? "" : RequestFields.topic(body.topic());
    int slowMode =
        body.slowModeS() == null ? 0 : RoomSettingsRoutes.parseSlowMode(body.slowModeS());
    EventPublishers byDefault =
        type == RoomType.CHANNEL ? EventPublishers.ADMINS : EventPublishers.MEMBERS;
    EventPublishers publishers =
        body.eventsFrom() == null ? byDefault : RequestFields.eventsFrom(body.eventsFrom());
    if (type == RoomType.DIRECT && !topic.isEmpty()) {
      throw needsName("topic");
    }
    if (name == null && slowMode != 0) {
      throw needsName("slow_mode_s");
    }
    if (name == null && publishers != byDefault) {
      throw needsName("events_from");
    }
    boolean membersManage = Boolean.TRUE.equals(body.membersManage());
    if (name == null && membersManage) {
      throw needsName("members_manage");
    }
    return new InitialSettings(
        topic.isEmpty() ? null : topic,
        slowMode == 0 ? null : slowMode,
        publishers == byDefault ? null : publishers,
        membersManage);
  }

  static ApiException needsName(String field) {
    return ApiException.invalid(
        field + " cannot be set for a direct message. Omit it, or create a group with a name.");
  }

  void applyTo(RoomId room, RoomAdminService roomAdmin) {
    if (eventsFrom != null) {
      roomAdmin.setEventPublishers(room, eventsFrom);
    }
    if (slowModeS != null) {
      roomAdmin.setSlowMode(room, slowModeS);
    }
    // The web app asks for it in every new channel, which an upgrade must not prevent.
    if (membersManage && roomAdmin.versions().allows(RoomPolicy.MEMBERS_MANAGE)) {
      roomAdmin.setMembersManage(room, true);
    }
    if (topic != null) {
      roomAdmin.setTopic(room, topic);
    }
  }
}
