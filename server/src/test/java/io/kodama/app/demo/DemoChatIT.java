package io.kodama.app.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.app.Server;
import io.kodama.app.TestServers;
import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.Room;
import io.kodama.core.user.UserStore.User;
import io.kodama.platform.runtime.StartupException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class DemoChatIT {

  @TempDir private Path folder;

  @Test
  void shouldAddDemoDataIdempotently() throws Exception {
    try (Server server = TestServers.start(folder)) {
      List<User> users = add(server);
      List<Room> first = roomsOf(server, "aiko");

      assertThat(add(server)).isEqualTo(users);

      assertThat(roomsOf(server, "aiko")).isEqualTo(first).hasSize(3);
      assertThat(users)
          .extracting(User::username, User::admin)
          .first()
          .satisfies(aiko -> assertThat(aiko.toList()).containsExactly("aiko", true));
      assertThat(users).filteredOn(User::admin).hasSize(1);
      assertThat(first).allSatisfy(room -> assertThat(room.lastSeq()).isGreaterThanOrEqualTo(5));
      assertThat(first).anySatisfy(room -> assertThat(room.unread()).isBetween(1L, 3L));
    }
  }

  @Test
  void shouldNotCreateAdminOnServerInUse() throws Exception {
    try (Server server = TestServers.start(folder)) {
      TestServers.api(server).register("somebody", "correct horse battery", null);

      assertThat(add(server)).noneMatch(User::admin);
    }
  }

  @Test
  void shouldAddNothingWhenUsernameIsTaken() throws Exception {
    try (Server server = TestServers.start(folder)) {
      TestServers.api(server).register("Mei", "correct horse battery", null);

      assertThatThrownBy(() -> add(server))
          .isInstanceOf(StartupException.class)
          .hasMessageContaining("a user named mei");

      KodamaApi mei =
          TestServers.api(server)
              .as(TestServers.api(server).login("mei", "correct horse battery").accessToken());
      assertThat(mei.findUsers("aiko", null)).isEmpty();
    }
  }

  private static List<User> add(Server server) throws Exception {
    return server.demo().orElseThrow().seed(DemoScript.STUDIO);
  }

  private static List<Room> roomsOf(Server server, String username) {
    KodamaApi open = TestServers.api(server);
    return open.as(open.login(username, DemoSeeder.PASSWORD).accessToken())
        .rooms(null, null)
        .rooms();
  }
}
