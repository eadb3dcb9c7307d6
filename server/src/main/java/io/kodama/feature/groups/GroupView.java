package io.kodama.feature.groups;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.rest.ApiJson;
import io.kodama.model.RoomId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A group in an API response. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record GroupView(
    String groupId,
    String handle,
    String name,
    int membersCount,
    @Nullable List<RoomId> roomIds,
    String source) {

  static GroupView of(Group group, boolean withRooms) {
    return new GroupView(
        Long.toString(group.id()),
        group.handle(),
        group.name(),
        group.membersCount(),
        withRooms ? group.rooms() : null,
        ApiJson.wireName(group.source()));
  }
}
