package io.kodama.feature.importexport.access;

import java.util.List;

/**
 * A group, group link, block or ban. Its components are the fields of a line in a Kodama export.
 */
public sealed interface AccessRule {

  /** Returns a text that identifies the rule by its source IDs. */
  String key();

  /**
   * @param managed whether a directory or an identity provider sets the members
   */
  record UserGroup(String id, String handle, String name, boolean managed, List<String> members)
      implements AccessRule {
    @Override
    public String key() {
      return id;
    }
  }

  /**
   * A room that is linked to a group.
   *
   * @param indirect the users who are in the room only through groups
   * @param pending the members whom the group has yet to add. Others who are absent have left.
   */
  record GroupRoom(String group, String room, List<String> indirect, List<String> pending)
      implements AccessRule {
    @Override
    public String key() {
      return group + " in " + room;
    }
  }

  record Block(String user, String blocked, long time) implements AccessRule {
    @Override
    public String key() {
      return user + " blocks " + blocked;
    }
  }

  /**
   * @param until 0 for a permanent ban; in epoch milliseconds, like the time
   */
  record Ban(String room, String user, long time, long until) implements AccessRule {
    @Override
    public String key() {
      return room + " bans " + user;
    }
  }
}
