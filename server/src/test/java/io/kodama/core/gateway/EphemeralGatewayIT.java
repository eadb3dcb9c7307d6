package io.kodama.core.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.client.frame.ServerFrame;
import io.kodama.client.raw.RawConnection;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.protocol.EphemeralFrame;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class EphemeralGatewayIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @Test
  void shouldReachOnlyTheRecipientsConnectionsWithTheFeature() throws IOException {
    try (GatewayFixture fixture = new GatewayFixture()) {
      List<UserId> users = fixture.users(3);
      UserId ann = users.get(0);
      UserId ben = users.get(1);
      UserId author = users.get(2);
      RoomId room = fixture.group(users);
      RoomId foreign = fixture.group(List.of(ben, author));
      try (RawConnection laptop = connect(fixture, ann, "laptop");
          RawConnection phone = connect(fixture, ann, "phone");
          RawConnection legacy = fixture.connect(ann);
          RawConnection other = connect(fixture, ben, "laptop")) {
        for (RoomId in : List.of(room, foreign)) {
          byte[] frame =
              new EphemeralFrame(
                      in, "1", author, "Only you", Instant.EPOCH, null, List.of(), null, null)
                  .encode();
          publish(
              fixture,
              new RoomSignal.Ephemeral(in, ann, new String(frame, StandardCharsets.UTF_8)));
        }
        publish(fixture, new RoomSignal.ReadAgain(room, ann, 0));
        publish(fixture, new RoomSignal.ReadAgain(room, ben, 0));

        assertThat(
                Stream.of(laptop, phone, legacy, other).map(EphemeralGatewayIT::countBeforeMarker))
            .containsExactly(1L, 1L, 0L, 0L);
      }
    }
  }

  private static void publish(GatewayFixture fixture, RoomSignal signal) {
    fixture.bus.publishSignal(signal).toCompletableFuture().join();
  }

  private static long countBeforeMarker(RawConnection connection) {
    connection.await(ServerFrame.Read.class, TIMEOUT);
    return connection.texts().stream()
        .flatMap(String::lines)
        .filter(text -> text.contains("Only you"))
        .count();
  }

  private static RawConnection connect(GatewayFixture fixture, UserId user, String device)
      throws IOException {
    RawConnection connection = fixture.open();
    connection.sendText(
        """
        {"type":"hello","token":"%s","device_id":"%s","features":["ephemeral"]}"""
            .formatted(fixture.token(user), device));
    connection.await(ServerFrame.Welcome.class, TIMEOUT);
    return connection;
  }
}
