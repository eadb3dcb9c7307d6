package io.kodama.core.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.raw.RawConnection;
import io.kodama.core.store.Actor;
import io.kodama.core.store.Profile.Status;
import io.kodama.core.user.ProfileStore;
import io.kodama.core.user.ProfileStore.Change;
import io.kodama.feature.users.PeopleStore;
import io.kodama.model.UserId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Checks that connections receive profile changes if they opted in. */
class AppearancesIT {

  private static final Duration SOON = Duration.ofSeconds(60);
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
    PeopleStore.Change change =
        new PeopleStore.Change(
            Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(deactivated));
    new PeopleStore(FIXTURE.database).change(user, change, Actor.OPERATOR, Instant.now());
  }

  @Test
  void shouldTellEverybodyWhoAskedOfANewNameAndStatus() throws IOException {
    UserId ann = FIXTURE.user();
    UserId stranger = FIXTURE.user();
    try (GatewayFixture polling = FIXTURE.polling(GatewayFixture.defaults());
        RawConnection curious = polling.open();
        RawConnection old = polling.connect(stranger, "old")) {
      curious.sendText(
          "{\"type\":\"hello\",\"token\":\"%s\",\"device_id\":\"d\",\"people\":true}"
              .formatted(polling.token(stranger)));
      curious.await(ServerFrame.Welcome.class, SOON);

      PROFILES.change(ann, new Change("Annabelle", null, null, null));
      awaitOnce(curious, "\"display_name\":\"Annabelle\"}]}");

      Instant later = Instant.now().plusSeconds(3_600);
      PROFILES.change(ann, new Change(null, null, new Status("🍱", null, later), null));
      awaitOnce(curious, "\"display_name\":\"Annabelle\",\"status\":{\"emoji\":\"");
      PROFILES.change(ann, new Change("Ann", "あん", new Status(null, null, null), null));
      awaitOnce(curious, "\"display_name\":\"Ann\",\"reading\":\"あん\"}]}");
      setDeactivated(ann, true);
      awaitOnce(curious, "\"display_name\":\"Ann\",\"deactivated\":true,");
      old.send(new ClientFrame.Ping());
      old.await(ServerFrame.Pong.class, SOON);
      assertThat(List.copyOf(old.texts())).noneMatch(frame -> frame.contains("people"));
    }
  }
}
