package io.kodama.feature.requests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.core.api.RoomChangePublisher;
import io.kodama.core.delivery.memory.MemoryDelivery;
import io.kodama.feature.notifications.store.RequestNotifier;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.platform.db.PooledQuery;
import io.kodama.platform.db.Sql;
import io.kodama.platform.jobs.TestJobs;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** A room in which a test sends requests, and runs their job. */
record RequestRoom(ApiFixture api, RoomId id) {

  static Map<String, Object> task(ApiUser... assignees) {
    return request("task", assignees);
  }

  static Map<String, Object> approval(ApiUser... approvers) {
    return request("approval", approvers);
  }

  private static Map<String, Object> request(String kind, ApiUser... assignees) {
    return Map.of("kind", kind, "assignee_ids", Stream.of(assignees).map(ApiUser::id).toList());
  }

  static Map<String, Object> with(Map<String, Object> fields, String name, Object value) {
    Map<String, Object> all = new HashMap<>(fields);
    all.put(name, value);
    return all;
  }

  /** Returns the texts of the user's list {@code owed} or {@code awaited}. */
  static List<String> listed(ApiUser user, String list) {
    return user.get("/requests").fieldValues(list, "content");
  }

  static TestResponse respond(ApiUser user, String path, String status) {
    String content = user.get(path).text("content");
    return user.put(path + "/request/response", Map.of("status", status, "content", content));
  }

  String send(ApiUser author, String content, Map<String, Object> request) {
    return send(author, with(ApiFixture.newMessage(content), "request", request));
  }

  String announce(ApiUser author, String content) {
    return send(author, with(ApiFixture.newMessage(content), "confirm", true));
  }

  String sendPlain(ApiUser author, String content) {
    return send(author, ApiFixture.newMessage(content));
  }

  /** Returns the path of the stored message. */
  String send(ApiUser author, Map<String, Object> body) {
    TestResponse reply = author.post("/rooms/" + id + "/messages", body);
    assertThat(reply.status()).as(reply.body()).isEqualTo(202);
    MessageKey key =
        new MessageKey(id, author.userId(), UUID.fromString(String.valueOf(body.get("client_id"))));
    long seq =
        await()
            .pollDelay(Duration.ZERO)
            .until(() -> api.messages.findStored(List.of(key)), found -> !found.isEmpty())
            .getFirst()
            .seq();
    return "/rooms/" + id + "/messages/" + seq;
  }

  JsonNode request(ApiUser reader, String path) {
    return reader.get(path).json().path("request");
  }

  /** Runs the job until nothing is due, because a check can cause another one. */
  void followUp() {
    try (MemoryDelivery delivery = new MemoryDelivery("requests")) {
      delivery.open(api.deliveries);
      RequestFollowUps job =
          new RequestFollowUps(
              api.database,
              api.stores().changes(),
              new RequestNotifier(() -> Optional.of(Duration.ZERO), InstantSource.system()),
              new RoomChangePublisher(delivery, api.stores().sendingRules()),
              TestJobs.unguarded());
      while (job.backlog(ApiFixture.now()).size() > 0) {
        job.runOnce();
      }
    }
  }

  PooledQuery sql(String text) {
    return api.database.query(Sql.parse(text)).set("room_id", id);
  }

  long countRows() {
    return sql("SELECT count(*) FROM request_entries WHERE room_id = :room_id")
        .single(row -> row.getLong(1));
  }
}
