package io.kodama.feature.rooms;

import static io.kodama.core.rest.Permission.ADMIN_MANAGE;
import static io.kodama.core.rest.Permission.ADMIN_READ;

import io.kodama.core.audit.Action;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.room.DefaultChannels;
import io.kodama.core.room.DefaultChannels.DefaultChannel;
import io.kodama.model.RoomId;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Lets server administrators choose the channels that new accounts join. */
public record DefaultChannelRoutes(DefaultChannels channels, InstantSource clock)
    implements Routes {
  private static final String PATH = "/admin/default-channels";
  private static final int MAX_CHANNELS = 20;

  public record ReplaceRequest(@Nullable List<@Nullable String> roomIds) {}

  record ChannelList(List<DefaultChannel> channels) {}

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", PATH, ADMIN_READ, _ -> ApiResponse.ok(new ChannelList(channels.list()))),
        Endpoint.of("PUT", PATH, ADMIN_MANAGE, this::replace).audited(Action.SETTINGS_CHANGED));
  }

  private ApiResponse replace(ApiRequest request) {
    List<@Nullable String> ids =
        RequestFields.required(request.body(ReplaceRequest.class).roomIds(), "room_ids");
    if (ids.size() > MAX_CHANNELS) {
      throw ApiException.invalid("room_ids must have at most " + MAX_CHANNELS + " items");
    }
    Set<RoomId> rooms = new LinkedHashSet<>();
    for (String id : ids) {
      rooms.add(
          Optional.ofNullable(id)
              .flatMap(RoomId::parse)
              .orElseThrow(DefaultChannelRoutes::notChannels));
    }
    return ApiResponse.ok(
        new ChannelList(
            channels
                .replace(rooms, clock.instant())
                .orElseThrow(DefaultChannelRoutes::notChannels)));
  }

  private static ApiException notChannels() {
    return ApiException.invalid("room_ids must contain only public channels");
  }
}
