package io.kodama.feature.ldap;

import com.unboundid.ldap.sdk.DN;
import com.unboundid.ldap.sdk.LDAPException;
import io.kodama.platform.db.SqlValues;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** The directory's groups, which can contain each other, even in cycles. Not thread-safe. */
final class GroupTree {
  /** The optional suffix of a uniqueMember value (RFC 4517, 3.3.21). */
  private static final Pattern UNIQUE_ID = Pattern.compile("#'[01]*'B$");

  /** A group to sync, with its direct and indirect members. */
  record ResolvedGroup(String id, String name, Set<DirectoryUser> members) {}

  private record Node(List<DirectoryUser> users, List<String> otherDns) {}

  private final Map<String, DirectoryUser> usersByDn = new HashMap<>();
  private final Map<String, Set<DirectoryUser>> usersByLogin = new HashMap<>();
  private final Map<String, Set<DirectoryUser>> usersByUid = new HashMap<>();
  private final Map<String, Node> nodes = new HashMap<>();

  GroupTree(List<DirectoryUser> users) {
    users.forEach(user -> usersByDn.put(normalize(user.dn()), user));
    for (DirectoryUser user : users) {
      if (user.enabled()) {
        usersByLogin.computeIfAbsent(user.loginKey(), _ -> new HashSet<>()).add(user);
        user.uids()
            .forEach(
                uid ->
                    usersByUid
                        .computeIfAbsent(SqlValues.nameKey(uid), _ -> new HashSet<>())
                        .add(user));
      }
    }
  }

  /**
   * Adds a group. Members that are neither a user nor a group, and ambiguous names, are ignored. A
   * memberUid is a uid, or else a login.
   */
  void add(String dn, List<String> memberDns, List<String> memberLogins) {
    Node node = new Node(new ArrayList<>(), new ArrayList<>());
    for (String member : memberDns) {
      String key = normalize(UNIQUE_ID.matcher(member).replaceFirst(""));
      DirectoryUser user = usersByDn.get(key);
      if (user == null) {
        node.otherDns().add(key);
      } else {
        node.users().add(user);
      }
    }
    for (String login : memberLogins) {
      String key = SqlValues.nameKey(login);
      Set<DirectoryUser> matches =
          usersByUid.getOrDefault(key, usersByLogin.getOrDefault(key, Set.of()));
      if (matches.size() == 1) {
        node.users().addAll(matches);
      }
    }
    nodes.put(normalize(dn), node);
  }

  /** Returns the direct and indirect members of a group. */
  Set<DirectoryUser> members(String dn) {
    Set<DirectoryUser> members = new HashSet<>();
    Set<String> visited = new HashSet<>();
    Deque<String> pending = new ArrayDeque<>(List.of(normalize(dn)));
    while (!pending.isEmpty()) {
      String next = pending.remove();
      Node node = nodes.get(next);
      if (node != null && visited.add(next)) {
        members.addAll(node.users());
        pending.addAll(node.otherDns());
      }
    }
    return members;
  }

  private static String normalize(String dn) {
    try {
      return DN.normalize(dn);
    } catch (LDAPException e) {
      return dn; // still matches the same spelling
    }
  }
}
