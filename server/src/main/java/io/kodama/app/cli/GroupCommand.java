package io.kodama.app.cli;

import io.kodama.app.Installation;
import io.kodama.core.api.CoreStores;
import io.kodama.core.audit.Action;
import io.kodama.core.audit.Exemption;
import io.kodama.core.store.Actor;
import io.kodama.feature.groups.Group;
import io.kodama.feature.groups.GroupSource;
import io.kodama.feature.groups.GroupStore;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.config.Config;
import io.kodama.platform.runtime.StartupException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Manages user groups, whether or not the server is running. A server then updates their rooms. */
@Command(
    name = "group",
    description = "Manage user groups, their members and their rooms.",
    subcommands = {
      GroupCommand.ListAll.class,
      GroupCommand.Create.class,
      GroupCommand.Delete.class,
      GroupCommand.Members.class,
      GroupCommand.Add.class,
      GroupCommand.Remove.class,
      GroupCommand.Rooms.class
    })
final class GroupCommand extends CommandGroup {

  @Command(
      name = "list",
      description = "Print the handle, source, member count and name of each group, tab-separated.",
      sortOptions = false)
  @NotAudited(Exemption.READ_ONLY)
  static final class ListAll extends InstallationCommand {
    @Override
    int execute(Installation installation, Config config, PrintWriter out) {
      GroupStore store = new GroupStore(installation.stores().database());
      for (Group group : store.search("", null, Integer.MAX_VALUE).items().reversed()) {
        out.printf(
            "%s\t%s\t%d\t%s%n",
            group.handle(),
            group.source().name().toLowerCase(Locale.ROOT),
            group.membersCount(),
            group.name());
      }
      return 0;
    }
  }

  @Command(
      name = "create",
      description = "Create a group and print its ID. Exits with 3 if the group already exists.",
      sortOptions = false)
  @Audited(Action.GROUP_CREATED)
  static final class Create extends InstallationCommand {
    @Parameters(paramLabel = "HANDLE", description = "Handle: up to 64 letters, digits and . _ -")
    private String handle = "";

    @Option(
        names = "--name",
        order = 1,
        paramLabel = "TEXT",
        description = "Display name. Default: the handle.")
    private @Nullable String name;

    @Override
    int execute(Installation installation, Config config, PrintWriter out) throws StartupException {
      String validHandle =
          Group.parseHandle(handle)
              .orElseThrow(() -> new StartupException("The " + Group.HANDLE_RULE + "."));
      String validName =
          Group.parseName(name == null ? handle : name)
              .orElseThrow(
                  () -> new StartupException("--name is invalid. The " + Group.NAME_RULE + "."));
      GroupStore store = new GroupStore(installation.stores().database());
      long id = installation.ids().getAsLong();
      if (store
          .change(
              Actor.OPERATOR,
              installation.clock().instant(),
              writer -> writer.createLocal(id, validHandle, validName))
          .isPresent()) {
        out.println(id);
        return 0;
      }
      if (store.findByHandle(validHandle).isEmpty()) {
        throw new StartupException("A user is named " + handle + ". Choose another handle.");
      }
      printToStderr("The group " + handle + " already exists.");
      return EXIT_ALREADY_DONE;
    }
  }

  /** The group that a command operates on. */
  record Target(CoreStores stores, GroupStore store, Group group) {
    <T> T change(GroupStore.GroupChange<T> change) throws StartupException {
      return store
          .changeGroup(
              group.id(), Actor.OPERATOR, stores.database().clock().source().instant(), change)
          .orElseThrow(
              () -> new StartupException("The group was deleted while the command was running."));
    }

    List<UserId> membersToChange(List<String> usernames) throws StartupException {
      if (group.source() != GroupSource.LOCAL) {
        throw new StartupException(
            "A directory manages the members of this group. Change them there.");
      }
      List<UserId> users = new ArrayList<>();
      for (String username : usernames) {
        users.add(
            stores
                .users()
                .findCredentials(username)
                .orElseThrow(() -> new StartupException("There is no user named " + username + "."))
                .user()
                .userId());
      }
      return users;
    }
  }

  abstract static class ExistingGroupCommand extends InstallationCommand {
    @Parameters(index = "0", paramLabel = "HANDLE", description = "Handle of the group.")
    private String handle = "";

    abstract void run(Target target, PrintWriter out) throws StartupException;

    @Override
    final int execute(Installation installation, Config config, PrintWriter out)
        throws StartupException {
      GroupStore store = new GroupStore(installation.stores().database());
      Group group =
          Group.parseHandle(handle)
              .flatMap(store::findByHandle)
              .orElseThrow(
                  () -> new StartupException("There is no group with the handle " + handle + "."));
      run(new Target(installation.stores(), store, group), out);
      return 0;
    }
  }

  @Command(
      name = "delete",
      description = "Delete a group, and the room memberships that depend on it.",
      sortOptions = false)
  @Audited(Action.GROUP_DELETED)
  static final class Delete extends ExistingGroupCommand {
    @Override
    void run(Target target, PrintWriter out) throws StartupException {
      target.change(
          (writer, group) -> {
            writer.delete(group);
            return group;
          });
    }
  }

  @Command(
      name = "members",
      description = "Print the usernames of a group's members.",
      sortOptions = false)
  @NotAudited(Exemption.READ_ONLY)
  static final class Members extends ExistingGroupCommand {
    @Override
    void run(Target target, PrintWriter out) {
      target
          .store()
          .listMembers(target.group().id(), null, Integer.MAX_VALUE)
          .items()
          .reversed()
          .forEach(user -> out.println(user.username()));
    }
  }

  @Command(name = "add", description = "Add users to a local group.", sortOptions = false)
  @Audited(Action.GROUP_MEMBER_ADDED)
  static final class Add extends ExistingGroupCommand {
    @Parameters(index = "1..*", arity = "1..*", paramLabel = "USER", description = "Usernames.")
    private List<String> usernames = new ArrayList<>();

    @Override
    void run(Target target, PrintWriter out) throws StartupException {
      List<UserId> users = target.membersToChange(usernames);
      target.change((writer, group) -> writer.addMembers(group, users));
    }
  }

  @Command(name = "remove", description = "Remove users from a local group.", sortOptions = false)
  @Audited(Action.GROUP_MEMBER_REMOVED)
  static final class Remove extends ExistingGroupCommand {
    @Parameters(index = "1..*", arity = "1..*", paramLabel = "USER", description = "Usernames.")
    private List<String> usernames = new ArrayList<>();

    @Override
    void run(Target target, PrintWriter out) throws StartupException {
      List<UserId> users = target.membersToChange(usernames);
      target.change((writer, group) -> writer.removeMembers(group, users));
    }
  }

  @Command(
      name = "rooms",
      description = "Link or unlink rooms, and print the IDs of the group's rooms.",
      sortOptions = false)
  @Audited(Action.GROUP_CHANGED)
  static final class Rooms extends ExistingGroupCommand {
    @Option(
        names = "--add",
        order = 1,
        paramLabel = "ROOM_ID",
        description = "Link this room. Can be repeated.")
    private List<String> add = new ArrayList<>();

    @Option(
        names = "--remove",
        order = 1,
        paramLabel = "ROOM_ID",
        description = "Unlink this room. Can be repeated.")
    private List<String> remove = new ArrayList<>();

    @Override
    void run(Target target, PrintWriter out) throws StartupException {
      if (add.stream().anyMatch(remove::contains)) {
        throw new StartupException("--add and --remove name the same room.");
      }
      List<RoomId> added = parse(add, target.store());
      List<RoomId> removed = parse(remove, target.store());

      Group changed =
          target.change(
              (writer, group) ->
                  writer.replaceRooms(
                      group,
                      Stream.concat(group.rooms().stream(), added.stream())
                          .filter(room -> !removed.contains(room))
                          .toList()));
      changed.rooms().forEach(out::println);
    }

    private static List<RoomId> parse(List<String> ids, GroupStore store) throws StartupException {
      List<RoomId> rooms = new ArrayList<>();
      for (String id : ids) {
        rooms.add(
            RoomId.parse(id)
                .filter(room -> store.findUnlinkableRoom(List.of(room)).isEmpty())
                .orElseThrow(
                    () ->
                        new StartupException(id + " is not the ID of a channel or a group room.")));
      }
      return rooms;
    }
  }
}
