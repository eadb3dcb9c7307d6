package io.kodama.feature.rooms;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.DependsOn;
import io.kodama.core.feature.Feature;
import io.kodama.core.store.RoomStore;
import io.kodama.feature.attachments.AttachmentsFeature;

/** Rooms and channels: creating, joining, members, archiving and administration. */
@DependsOn(AttachmentsFeature.class)
public record RoomsFeature(CoreServices core) implements Feature {

  public RoomAdminService administration(ApiContext api) {
    return new RoomAdminService(
        new RoomAdminStore(core.database()),
        core.stores().rooms(),
        api.roomChanges(),
        api.membershipNotifier(),
        core.clock());
  }

  @Override
  public void registerRoutes(ApiContext api) {
    RoomStore rooms = core.stores().rooms();
    RoomAdminService administration = administration(api);
    api.add(
        new RoomRoutes(
            rooms,
            api.access(),
            core.stores().sendingRules().store(),
            api.views(),
            api.roomChanges(),
            api.limits(),
            core.ids(),
            core.clock()));
    api.add(new RoomSettingsRoutes(rooms, api.access(), api.views(), administration));
    api.add(
        new RoomManagementRoutes(
            new RoomAdminStore(core.database()),
            core.stores().users(),
            api.views(),
            administration));
    api.add(
        new ChannelRoutes(
            rooms, api.access(), api.roomChanges(), api.membershipNotifier(), core.clock()));
    api.add(
        new MemberRoutes(
            rooms,
            core.stores().profiles(),
            api.access(),
            api.roomChanges(),
            api.membershipNotifier(),
            administration,
            core.clock()));
    api.add(new RoomEventRoutes(rooms, api.access()));
    api.add(
        new ReaderRoutes(
            new ReaderStore(core.database()),
            core.stores().messages(),
            core.stores().profiles(),
            api.access()));
  }
}
