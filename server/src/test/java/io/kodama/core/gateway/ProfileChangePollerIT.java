package io.kodama.core.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.raw.RawConnection;
import io.kodama.core.store.Actor;
import io.kodama.core.store.Profile.Status;
import io.kodama.core.user.DeactivationSource;
import io.kodama.core.user.ProfileStore;
import io.kodama.core.user.ProfileStore.Update;
import io.kodama.feature.users.UserAdminStore;
import io.kodama.model.UserId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Checks that connections receive profile changes if they opted in. */
class ProfileChangePollerIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final GatewayFixture FIXTURE = new GatewayFixture();
  private static final ProfileStore PROFILES = new ProfileStore(FIXTURE.database);

  @AfterAll
  static void close() {
    FIXTURE.close();
  }

  private static void awaitOnce(RawConnection connection, String text) {
    await().until(() -> connection.texts().stream().anyMatch(frame -> frame.contains(text)));
    assertThat(connection.texts().stream().filter(frame -> frame.contains(text))).hasSize(1);
  }

  private static void setDeactivated(UserId user, boolean deactivated) {
    UserAdminStore.Update change =
        UserAdminStore.Update.ofDeactivated(DeactivationSource.CLI, deactivated);
    new UserAdminStore(FIXTURE.database).update(user, change, Actor.OPERATOR, Instant.now());
  }

  @Test
  void shouldSendProfileChangesOnlyToOptedInConnections() throws IOException {
    UserId ann = FIXTURE.user();
    UserId otherUser = FIXTURE.user();
    try (GatewayFixture polling = FIXTURE.polling(GatewayFixture.defaults());
        RawConnection optedIn = polling.open();
        RawConnection old = polling.connect(otherUser, "old")) {
      optedIn.sendText(
          "{\"type\":\"hello\",\"token\":\"%s\",\"device_id\":\"d\",\"people\":true}"
              .formatted(polling.token(otherUser)));
      optedIn.await(ServerFrame.Welcome.class, TIMEOUT);

      PROFILES.update(ann, new Update("Annabelle", null, null, null));
      awaitOnce(optedIn, "\"display_name\":\"Annabelle\"}]}");

      Instant later = Instant.now().plusSeconds(3_600);
      PROFILES.update(ann, new Update(null, null, new Status("🍱", null, later), null));
      awaitOnce(optedIn, "\"display_name\":\"Annabelle\",\"status\":{\"emoji\":\"");
      PROFILES.update(ann, new Update("Ann", "あん", new Status(null, null, null), null));
      awaitOnce(optedIn, "\"display_name\":\"Ann\",\"reading\":\"あん\"}]}");
      setDeactivated(ann, true);
      awaitOnce(optedIn, "\"display_name\":\"Ann\",\"deactivated\":true,");
      old.send(new ClientFrame.Ping());
      old.await(ServerFrame.Pong.class, TIMEOUT);
      assertThat(List.copyOf(old.texts())).noneMatch(frame -> frame.contains("people"));
    }
  }
}
