package io.kodama.feature.ldap;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.BackgroundChat;
import io.kodama.app.api.ApiUser;
import io.kodama.feature.ldap.SyncReport.GroupCounts;
import io.kodama.feature.ldap.SyncReport.State;
import io.kodama.feature.ldap.SyncReport.UserCounts;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Measures the first sync of a large directory while two users chat. */
@Tag("long")
@Requires(Program.SLAPD)
class LargeDirectoryIT {
  private static final int USERS = 20_000;
  private static final int GROUPS = 500;
  private static final int GROUP_SIZE = 200;

  @Test
  void shouldSyncWithinOneMinute(@TempDir Path folder, @TempDir Path data) throws Exception {
    try (Slapd ldap = new Slapd(folder);
        var kodama = new LdapServerFixture(data, ldap.settings("ldap.sync.page-size", "500"))) {
      populate(ldap);
      ApiUser peer = kodama.signIn("user0");
      String room =
          kodama
              .root
              .post("/rooms", Map.of("room_type", "direct", "member_ids", List.of(peer.id())))
              .text("room_id");
      try (BackgroundChat chat =
          BackgroundChat.start(kodama.server, List.of(kodama.root.token(), peer.token()), room)) {
        long start = System.nanoTime();
        SyncReport first = kodama.sync();
        Duration firstTime = Duration.ofNanos(System.nanoTime() - start);
        SyncReport second = kodama.sync();
        Duration secondTime = Duration.ofNanos(System.nanoTime() - start).minus(firstTime);
        System.out.printf(
            "LDAP sync of %d users in %d groups: first %d ms, unchanged %d ms; %s%n",
            USERS, GROUPS, firstTime.toMillis(), secondTime.toMillis(), chat.summary());

        assertThat(first.users()).isEqualTo(new UserCounts(USERS - 1, 0, 0, 0));
        assertThat(first.groups()).isEqualTo(new GroupCounts(GROUPS, 0, 0));
        assertThat(kodama.groupSizes()).containsEntry("Everyone", USERS);
        assertThat(second)
            .returns(State.DONE, SyncReport::state)
            .returns(List.of(), SyncReport::changes);
        assertThat(firstTime).isLessThan(Duration.ofMinutes(1));
      }
    }
  }

  /** Each user is in about five teams, and one group contains all teams. */
  private static void populate(Slapd ldap) throws Exception {
    String[] users = new String[USERS];
    for (int i = 0; i < USERS; i++) {
      users[i] =
          ldap.addUser(
              "user" + i, "displayName: Employee Number " + i, "mail: user" + i + "@example.test");
    }
    String[] teams = new String[GROUPS - 1];
    for (int i = 0; i < teams.length; i++) {
      int from = i * GROUP_SIZE % USERS;
      teams[i] = ldap.addGroup("Team " + i, Arrays.copyOfRange(users, from, from + GROUP_SIZE));
    }
    ldap.addGroup("Everyone", teams);
  }
}
