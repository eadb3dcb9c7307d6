package io.kodama.core.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.client.raw.RawConnection;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.postgres.PostgresMessageChangeStore;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.runtime.Json;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Tests polls, confirmations and forwards over WebSocket. */
class PollsAndForwardsGatewayIT {
  private static final GatewayFixture FIXTURE = new GatewayFixture();

  private final List<UserId> users = FIXTURE.users(20);
  private final RoomId room = FIXTURE.group(users);
  private final String forward = "'forward':{'room_id':'%s','seq':1}".formatted(room);

  @AfterAll
  static void close() {
    FIXTURE.close();
  }

  private static RawConnection connect(UserId user) throws IOException {
    return connect(FIXTURE.token(user), "d");
  }

  private static RawConnection connect(String token, String device) throws IOException {
    RawConnection connection = FIXTURE.open();
    connection.sendText(
        "{'type':'hello','token':'%s','device_id':'%s','changes':true}"
            .formatted(token, device)
            .replace("'", "\""));
    awaitFrames(connection, "welcome", 1);
    return connection;
  }

  private void send(RawConnection connection, int id, String fields) throws IOException {
    connection.sendText(
        "{'type':'send','room_id':'%s','client_id':'%s',%s}"
            .formatted(room, new UUID(1, id), fields)
            .replace("'", "\""));
  }

  private static List<JsonNode> awaitFrames(RawConnection connection, String type, int count) {
    return await()
        .until(
            () -> {
              List<JsonNode> frames = new ArrayList<>();
              for (String text : connection.texts()) {
                frames.add(Json.JSON.readTree(text));
              }
              frames.removeIf(frame -> !frame.get("type").asText().equals(type));
              return frames;
            },
            frames -> frames.size() >= count);
  }

  @Test
  void shouldSendOneFramePerBatchAndRevealAnonymousVoteOnlyToVoter() throws IOException {
    try (RawConnection author = connect(users.getFirst());
        RawConnection voter = connect(FIXTURE.sessionToken(users.getLast()), "phone");
        RawConnection issued = connect(users.getLast())) {
      send(author, 1, "'content':'?','confirm':true,'poll':{'options':['a','b'],'anonymous':true}");
      awaitFrames(voter, "message", 1);
      List<ChangeRequest> batch = new ArrayList<>();
      for (UserId user : users.subList(1, users.size())) {
        for (Change change : List.of(new Change.Vote(Set.of(1)), new Change.Confirm(true))) {
          batch.add(new ChangeRequest(room, 1, user, change, false, Instant.EPOCH, Instant.EPOCH));
        }
      }
      new PostgresMessageChangeStore(FIXTURE.database).apply(batch);
      FIXTURE.delivery.publishSignal(new RoomSignal.MessagesChanged(room, batch.size()));

      JsonNode shared = awaitFrames(author, "changes", 1).getFirst();
      assertThat(shared.get("rev").asInt()).isEqualTo(batch.size());
      assertThat(shared.findValuesAsText("count")).containsExactly("0", "19", "19");
      assertThat(shared.toString()).doesNotContain("mine", "user_ids");
      assertThat(awaitFrames(voter, "changes", 1).getFirst().findValuesAsText("mine"))
          .containsExactly("false", "true", "true");
      assertThat(awaitFrames(issued, "changes", 1).getFirst().findValue("poll"))
          .isEqualTo(shared.findValue("poll"));
      issued.sendText("{\"type\":\"sync\",\"room_id\":\"" + room + "\",\"after_seq\":0}");
      assertThat(awaitFrames(issued, "sync", 1).getFirst().findValuesAsText("mine"))
          .containsExactly("false", "false", "true");
    }
  }

  @Test
  void shouldKeepOrderBehindForward() throws IOException {
    try (RawConnection author = connect(users.getFirst())) {
      send(author, 1, forward);
      assertThat(awaitFrames(author, "error", 1).getFirst().get("code").asText())
          .isEqualTo("bad_request");
      send(author, 2, "'content':'source'");
      awaitFrames(author, "message", 1);
      send(author, 3, forward);
      send(author, 4, "'content':'next'");

      assertThat(awaitFrames(author, "message", 3))
          .extracting(frame -> frame.get("content").asText())
          .containsExactly("source", "source", "next");
    }
  }

  @Test
  void shouldAckOnlyAcceptedForwardsWithoutDatabase() throws IOException {
    try (RawConnection author = connect(users.getFirst())) {
      send(author, 1, "'content':'source'");
      awaitFrames(author, "message", 1);
      send(author, 2, forward);
      awaitFrames(author, "ack", 2);
      FIXTURE.gatewayMessages.setUnavailable(true);
      send(author, 2, forward);
      send(author, 3, forward);

      assertThat(awaitFrames(author, "error", 1).getFirst().get("code").asText()).isEqualTo("busy");
      assertThat(awaitFrames(author, "ack", 3).getLast().get("client_id").asText())
          .isEqualTo(new UUID(1, 2).toString());
    } finally {
      FIXTURE.gatewayMessages.setUnavailable(false);
    }
  }
}
