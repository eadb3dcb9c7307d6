package io.kodama.app.cli;

import io.kodama.app.Installation;
import io.kodama.core.api.CoreStores;
import io.kodama.core.audit.Action;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rules.RoomAction;
import io.kodama.core.store.Actor;
import io.kodama.core.store.RoomStore.NewRoom;
import io.kodama.core.user.UserStore.Credentials;
import io.kodama.feature.invitations.GuestTerms;
import io.kodama.feature.invitations.InvitationService;
import io.kodama.feature.invitations.InvitationService.Created;
import io.kodama.feature.invitations.InviteStore;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.config.Config;
import io.kodama.platform.runtime.StartupException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates invitations, whether or not the server is running. */
@Command(
    name = "invite",
    description = "Manage invitation links.",
    subcommands = InviteCommand.Create.class)
final class InviteCommand extends CommandGroup {

  private static final int MAX_DAYS = 30;
  private static final int MAX_USES = 10_000;
  private static final int CHANNEL_SEARCH_LIMIT = 100;

  /** Prints only the link, for use in scripts. */
  @Command(
      name = "create",
      description = "Create an invitation link with which users register and join channels.",
      sortOptions = false)
  @Audited({Action.INVITE_MADE, Action.ROOM_CREATED})
  static final class Create extends InstallationCommand {

    @Parameters(paramLabel = "NAME", description = "Username of the inviting user.")
    private String name = "";

    @Option(
        names = "--channel",
        order = 1,
        paramLabel = "NAME",
        description =
            "Add invited users to this channel, which is created if it does not exist. Can be"
                + " repeated.")
    private List<String> channels = new ArrayList<>();

    @Option(
        names = "--days",
        order = 1,
        paramLabel = "N",
        description = "Days until the link expires, 1 to 30. Default: 7.")
    private int days = 7;

    @Option(
        names = "--uses",
        order = 1,
        paramLabel = "N",
        description = "Maximum number of uses, 1 to 10000. Default: unlimited.")
    private @Nullable Integer uses;

    @Option(
        names = "--guest",
        order = 1,
        description = "Create guest accounts, which see only their own rooms. Requires --channel.")
    private boolean guest;

    @Option(
        names = "--guest-days",
        order = 1,
        paramLabel = "N",
        description = "Deactivate each guest N days after registration, 1 to 3650. Default: never.")
    private @Nullable Integer guestDays;

    @Override
    int execute(Installation installation, Config config, PrintWriter out) throws StartupException {
      requireInRange(days, MAX_DAYS, "--days");
      if (uses != null) {
        requireInRange(uses, MAX_USES, "--uses");
      }
      GuestTerms guestTerms = guestTerms();
      CoreStores stores = installation.stores();
      UserId inviter =
          stores
              .users()
              .findCredentials(name)
              .map(Credentials::user)
              .orElseThrow(() -> new StartupException("There is no user named " + name + "."))
              .userId();
      if (stores.visibility().isGuest(inviter)) {
        throw new StartupException(name + " is a guest and cannot invite users.");
      }
      List<RoomId> rooms = new ArrayList<>();
      for (String channel : channelNames()) {
        rooms.add(findOrCreateChannel(installation, channel, inviter));
      }
      Created created =
          new InvitationService(
                  new InviteStore(stores.database()),
                  installation.ids(),
                  stores.database().clock().source())
              .create(inviter, rooms, uses, Duration.ofDays(days), guestTerms, Actor.OPERATOR)
              .orElseThrow(
                  () ->
                      new StartupException(
                          "%s has reached the limit of %d active invitations. Revoke some first."
                              .formatted(name, InviteStore.MAX_ACTIVE_PER_USER)));
      out.println(link(config, "/invite/" + created.code()));
      return 0;
    }

    private List<String> channelNames() throws StartupException {
      try {
        return channels.stream().map(RequestFields::roomName).distinct().toList();
      } catch (ApiException e) {
        throw new StartupException("--channel is invalid: " + e.detail() + ".", e);
      }
    }

    private GuestTerms guestTerms() throws StartupException {
      if (guest && channels.isEmpty()) {
        throw new StartupException("--guest requires at least one --channel.");
      }
      if (guestDays == null) {
        return new GuestTerms(guest, null);
      }
      if (!guest) {
        throw new StartupException("--guest-days requires --guest.");
      }
      requireInRange(guestDays, GuestTerms.MAX_DAYS, "--guest-days");
      return new GuestTerms(true, Duration.ofDays(guestDays).toSeconds());
    }

    private static void requireInRange(int value, int max, String flag) throws StartupException {
      if (value < 1 || value > max) {
        throw new StartupException("%s must be between 1 and %d.".formatted(flag, max));
      }
    }

    private RoomId findOrCreateChannel(Installation installation, String channel, UserId inviter)
        throws StartupException {
      CoreStores stores = installation.stores();
      List<RoomId> matches =
          stores.rooms().searchChannels(inviter, channel, CHANNEL_SEARCH_LIMIT).stream()
              .filter(room -> channel.equals(room.name()))
              .map(Room::roomId)
              .toList();
      if (matches.isEmpty()) {
        RoomId id = new RoomId(installation.ids().getAsLong());
        stores
            .rooms()
            .create(
                new NewRoom(
                    id,
                    RoomType.CHANNEL,
                    channel,
                    inviter,
                    List.of(),
                    stores.database().clock().source().instant()));
        return id;
      }
      return matches.stream()
          .filter(
              room ->
                  stores
                      .rooms()
                      .findMembership(room, inviter)
                      .filter(
                          membership -> stores.guard().allows(membership, new RoomAction.Invite()))
                      .isPresent())
          .findFirst()
          .orElseThrow(
              () ->
                  new StartupException(
                      "%s cannot invite users to the channel %s. Only its owner and admins can. It must not be archived."
                          .formatted(name, channel)));
    }
  }
}
