package io.kodama.feature.slack.directory;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.presence.Presence;
import io.kodama.feature.groups.GroupStore;
import io.kodama.feature.rooms.RoomAdminService;
import io.kodama.feature.rooms.RoomsFeature;
import io.kodama.feature.slack.api.SlackChannels;
import io.kodama.feature.slack.api.SlackMethod;
import io.kodama.feature.slack.api.SlackMethods;
import io.kodama.feature.slack.api.SlackUsers;
import io.kodama.feature.slack.api.UserDirectoryStore;
import java.util.List;
import java.util.stream.Stream;

/** Creates the methods of this package. */
public record DirectoryMethods(
    CoreServices core,
    ApiContext api,
    RoomsFeature rooms,
    SlackChannels channels,
    Presence presence)
    implements SlackMethods {
  @Override
  public List<SlackMethod> methods() {
    ConversationStore store = new ConversationStore(core.database());
    RoomAdminService admin = rooms.administration(api);
    BotRooms botRooms = new BotRooms(channels, store, api.access(), admin);
    return Stream.<SlackMethods>of(
            new TeamMethods(core, api.urls()),
            new UserMethods(
                new SlackUsers(core),
                new UserDirectoryStore(core.database()),
                new GroupStore(core.database()),
                api.access(),
                api.urls()),
            new AvailabilityMethods(core, api.access(), presence),
            new ConversationMethods(channels, store, core.stores().rooms()),
            new CreationMethods(channels, store, botRooms),
            new MembershipMethods(channels, store, botRooms, rooms.memberships(api)),
            new SettingsMethods(channels, store, botRooms, admin))
        .flatMap(group -> group.methods().stream())
        .toList();
  }
}
