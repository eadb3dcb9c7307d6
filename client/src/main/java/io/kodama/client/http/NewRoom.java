package io.kodama.client.http;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A room to create. The creator becomes a member automatically, except in bulk creation.
 *
 * @param externalId for bulk creation, an application ID that makes the request idempotent
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record NewRoom(
    RoomType roomType, @Nullable String name, List<String> memberIds, @Nullable String externalId) {

  public NewRoom(RoomType roomType, @Nullable String name, List<String> memberIds) {
    this(roomType, name, memberIds, null);
  }
}
