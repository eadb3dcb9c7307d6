package io.kodama.feature.rooms;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.DependsOn;
import io.kodama.core.feature.Feature;
import io.kodama.core.store.RoomStore;
import io.kodama.feature.attachments.AttachmentsFeature;

/** Rooms and channels: creating, joining, members, archiving and administration. */
@DependsOn(AttachmentsFeature.class)
public final class RoomsFeature implements Feature {

  private final CoreServices core;

  public RoomsFeature(CoreServices core) {
    this.core = core;
  }

  public RoomCare administration(ApiContext api) {
    return new RoomCare(
        new RoomCareStore(core.database()),
        core.stores().rooms(),
        api.announcements(),
        api.news(),
        core.clock());
  }

  @Override
  public void registerRoutes(ApiContext api) {
    RoomStore rooms = core.stores().rooms();
    RoomCare administration = administration(api);
    api.add(
        new RoomRoutes(
            rooms,
            api.access(),
            api.views(),
            api.announcements(),
            api.limits(),
            core.ids(),
            core.clock()));
    api.add(new RoomChangeRoutes(rooms, api.access(), api.views(), administration));
    api.add(
        new RoomCareRoutes(
            new RoomCareStore(core.database()),
            core.stores().users(),
            api.views(),
            administration));
    api.add(new ChannelRoutes(rooms, api.access(), api.announcements(), api.news(), core.clock()));
    api.add(
        new MemberRoutes(
            rooms,
            core.stores().profiles(),
            api.access(),
            api.announcements(),
            api.news(),
            administration,
            core.clock()));
    api.add(new EventRoutes(rooms, api.access()));
  }
}
