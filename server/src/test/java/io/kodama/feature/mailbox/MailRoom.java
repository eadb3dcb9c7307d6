package io.kodama.feature.mailbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** A room with an email address, as its owner sees it. */
record MailRoom(ApiUser owner, String path, String addressId, String address) {

  static MailRoom create(ApiUser owner) {
    String room =
        owner.post("/rooms", Map.of("room_type", "group", "name", "support")).text("room_id");
    return addAddress(owner, "/rooms/" + room);
  }

  static MailRoom addAddress(ApiUser owner, String path) {
    TestResponse added = owner.post(path + "/email-addresses", Map.of("name", "Support"));
    assertThat(added.status()).as(added.body()).isEqualTo(201);
    return new MailRoom(
        owner, path, added.text("address_id"), added.json().path("address").asText());
  }

  String aliasPath() {
    return "/admin/mailbox/addresses/" + addressId + "/alias";
  }

  TestEmail email(String subject) {
    return new TestEmail(address, subject);
  }

  /** Includes the replies in threads. */
  List<JsonNode> messages() {
    List<JsonNode> all = new ArrayList<>();
    TestResponse page;
    do {
      page = owner.get(path + "/messages?limit=100&after_seq=" + all.size());
      assertThat(page.status()).as(page.body()).isEqualTo(200);
      page.json().path("messages").forEach(all::add);
    } while (page.json().path("has_more").asBoolean());
    return all;
  }

  /** Waits for an email, and returns the messages up to it and any later ones. */
  List<JsonNode> awaitText(String text) {
    return await()
        .until(
            this::messages,
            all -> all.stream().anyMatch(message -> content(message).contains(text)));
  }

  /** Adds an email that is posted after all earlier ones, and returns its subject. */
  String addMarker(Maildir mailbox) throws IOException {
    String marker = "marker" + UUID.randomUUID().toString().replace("-", "");
    mailbox.add(email(marker));
    return marker;
  }

  /** Returns the other messages. */
  List<JsonNode> awaitMarker(String marker) {
    return awaitText(marker).stream()
        .filter(message -> !content(message).contains("marker"))
        .toList();
  }

  static String content(JsonNode message) {
    return message.path("content").asText();
  }

  static List<String> subjects(List<JsonNode> messages) {
    return messages.stream()
        .map(
            message ->
                content(message)
                    .lines()
                    .skip(1)
                    .findFirst()
                    .orElse("")
                    .replaceAll("[*\\p{Cf}]", ""))
        .toList();
  }

  static List<String> fileNames(JsonNode message) {
    return message.path("files").findValuesAsText("name");
  }
}
