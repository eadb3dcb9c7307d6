package io.kodama.core.gateway;

import static io.kodama.core.gateway.GatewayFixture.send;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ErrorCode;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.raw.RawConnection;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.store.Actor;
import io.kodama.feature.rooms.RoomAdminStore;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests sending to archived, read-only rooms. */
class ArchivedRoomsIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static GatewayFixture fixture;

  private final UserId alice = fixture.user();
  private final RoomId room = fixture.group(List.of(alice));

  @BeforeAll
  static void start() {
    fixture = new GatewayFixture();
  }

  @AfterAll
  static void close() {
    fixture.close();
  }

  private void archive(boolean archived) {
    new RoomAdminStore(fixture.database).setArchived(room, archived, Actor.OPERATOR, Instant.now());
  }

  private void publishUpdate() {
    fixture
        .delivery
        .publishChange(new RoomChange.Updated(fixture.rooms.find(room).orElseThrow()))
        .toCompletableFuture()
        .join();
  }

  @Test
  void shouldRejectMessagesOnceArchivalIsPublished() throws IOException {
    try (RawConnection connection = fixture.connect(alice)) {
      ClientFrame.Send earlier = send(room, "before");
      connection.send(earlier);
      connection.await(ServerFrame.Live.class, TIMEOUT);

      archive(true);
      publishUpdate();
      connection.send(send(room, "after"));

      ServerFrame.Refusal rejected = connection.await(ServerFrame.Refusal.class, TIMEOUT);
      assertThat(rejected.code()).isEqualTo(ErrorCode.BAD_REQUEST);
      assertThat(rejected.message()).contains("archived");
      connection.send(earlier);
      assertThat(connection.await(ServerFrame.Ack.class, TIMEOUT).clientId())
          .isEqualTo(earlier.clientId());

      archive(false);
      publishUpdate();
      connection.send(send(room, "again"));
      assertThat(connection.await(ServerFrame.Live.class, TIMEOUT).message().seq()).isEqualTo(2);
    }
  }

  @Test
  void shouldDetectArchivalByPolling() throws IOException {
    try (GatewayFixture polling = fixture.polling(GatewayFixture.defaults());
        RawConnection connection = polling.connect(alice)) {
      archive(true);
      await()
          .until(
              () -> {
                connection.send(send(room, "still open?"));
                return connection.await(
                        frame ->
                            frame instanceof ServerFrame.Ack
                                || frame instanceof ServerFrame.Refusal,
                        TIMEOUT)
                    instanceof ServerFrame.Refusal;
              });
    }
  }
}
