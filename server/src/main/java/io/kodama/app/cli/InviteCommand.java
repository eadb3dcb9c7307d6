package io.kodama.app.cli;

import io.kodama.app.Installation;
import io.kodama.core.api.CoreStores;
import io.kodama.core.store.Actor;
import io.kodama.core.store.RoomStore.NewRoom;
import io.kodama.core.user.UserStore.Credentials;
import io.kodama.feature.invitations.Invitations;
import io.kodama.feature.invitations.Invitations.Made;
import io.kodama.feature.invitations.InviteStore;
import io.kodama.model.Role;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.config.Config;
import io.kodama.platform.runtime.StartFailure;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Creates invitations, whether or not the server is running. */
@Command(
    name = "invite",
    description = "Invites people to the server.",
    subcommands = InviteCommand.Create.class)
final class InviteCommand implements Runnable {

  private static final InstantSource CLOCK = InstantSource.system();
  private static final int MOST_DAYS = 30;
  private static final int MOST_USES = 10_000;
  private static final int ALIKE = 100;

  @Spec private @Nullable CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(
        Objects.requireNonNull(spec).commandLine(), "Say what to do: create.");
  }

  /** Prints only the link, for use in scripts. */
  @Command(
      name = "create",
      description = "Prints a link by which people make an account and come into channels.",
      sortOptions = false)
  static final class Create extends OnInstallation {

    @Parameters(paramLabel = "NAME", description = "the user who invites")
    private String name = "";

    @Option(
        names = "--channel",
        order = 1,
        paramLabel = "NAME",
        description = "A channel that they will be in; made when there is none. May be repeated.")
    private List<String> channels = new ArrayList<>();

    @Option(
        names = "--days",
        order = 1,
        paramLabel = "N",
        description = "How long it works: 1 to 30, 7 unless given.")
    private int days = 7;

    @Option(
        names = "--uses",
        order = 1,
        paramLabel = "N",
        description = "How many people it lets in: 1 to 10000, any number unless given.")
    private @Nullable Integer uses;

    @Override
    int work(Installation installation, Config config, PrintWriter out) throws StartFailure {
      require(days, MOST_DAYS, "--days");
      if (uses != null) {
        require(uses, MOST_USES, "--uses");
      }
      CoreStores stores = installation.stores();
      UserId inviter =
          stores
              .users()
              .credentials(name)
              .map(Credentials::user)
              .orElseThrow(() -> new StartFailure("there is no user named " + name))
              .userId();
      List<RoomId> rooms = new ArrayList<>();
      for (String channel : channels) {
        rooms.add(channel(installation, channel, inviter));
      }
      Made made =
          new Invitations(new InviteStore(stores.database()), installation.ids(), CLOCK)
              .make(inviter, rooms, uses, Duration.ofDays(days), Actor.OPERATOR)
              .orElseThrow(
                  () ->
                      new StartFailure(
                          "%s has %d invitations: end some first"
                              .formatted(name, InviteStore.MOST)));
      out.println(link(config, "/invite/" + made.code()));
      return 0;
    }

    private static void require(int value, int most, String flag) throws StartFailure {
      if (value < 1 || value > most) {
        throw new StartFailure("%s must be 1 to %d".formatted(flag, most));
      }
    }

    private RoomId channel(Installation installation, String channel, UserId inviter)
        throws StartFailure {
      CoreStores stores = installation.stores();
      List<RoomId> named =
          stores.rooms().channels(channel, ALIKE).stream()
              .filter(room -> channel.equals(room.name()))
              .map(Room::roomId)
              .toList();
      if (named.isEmpty()) {
        RoomId id = new RoomId(installation.ids().getAsLong());
        stores
            .rooms()
            .create(
                new NewRoom(id, RoomType.CHANNEL, channel, inviter, List.of(), CLOCK.instant()));
        return id;
      }
      return named.stream()
          .filter(
              room ->
                  stores
                      .rooms()
                      .membership(room, inviter)
                      .filter(place -> place.role() != Role.MEMBER)
                      .isPresent())
          .findFirst()
          .orElseThrow(
              () ->
                  new StartFailure(
                      "%s does not administer the channel %s, and cannot invite to it"
                          .formatted(name, channel)));
    }
  }
}
