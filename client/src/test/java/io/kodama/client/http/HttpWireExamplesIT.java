package io.kodama.client.http;

import static io.kodama.client.http.ExampleCalls.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.client.fake.WireExamples;
import io.kodama.client.fake.WireJson;
import io.kodama.client.frame.Post;
import io.kodama.client.http.ExampleCalls.ApiCall;
import io.kodama.client.http.StubServer.StubResponse;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Verifies each call's request and response bodies against the examples in {@code docs/wire}. */
class HttpWireExamplesIT {

  private static final Map<String, ApiCall> CALLS =
      Stream.of(ExampleCalls.CALLS, BotExampleCalls.CALLS)
          .flatMap(calls -> calls.entrySet().stream())
          .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

  /** Response fields that this client's released records omit. Some have their own methods. */
  private static final Set<String> IGNORED_FIELDS =
      Set.of(
          "created_at",
          "joined",
          "data",
          "archived",
          "events_from",
          "asked",
          "ephemeral_id",
          "confirmation",
          "admin",
          "bot",
          "guest",
          "guest_expires_in",
          "has_guests",
          "sources",
          "slow_mode_s",
          "slow_mode_until",
          "equal_rights",
          "peers",
          "blocked_words",
          "link_previews",
          "offline_storage",
          "server_retention_days",
          "user_manager",
          "permissions",
          "included",
          "audit_retention_days",
          "meeting_url_template",
          "topic",
          "posts_from",
          "former",
          "deactivated",
          "reading",
          "picture_url",
          "status",
          "working_hours",
          "sent_to",
          "undeliverable",
          "last_rev",
          "unread_mentions",
          "unread_threads",
          "notification_settings",
          "keywords",
          "paused_until",
          "large_channel_level",
          "last_message");

  /** Profile fields that this client does not send. It only changes the display name. */
  private static final Set<String> IGNORED_PROFILE_FIELDS =
      Set.of("reading", "status", "working_hours");

  private final StubServer server = new StubServer();

  @AfterEach
  void close() {
    server.close();
  }

  static Stream<JsonNode> exchanges() {
    return WireExamples.of("http.json")
        .filter(example -> !example.has("only"))
        .filter(example -> CALLS.containsKey(example.get("operation").textValue()));
  }

  @Test
  void shouldHaveAnExampleOfEachCall() {
    assertThat(exchanges().map(example -> example.get("operation").textValue()))
        .containsAll(CALLS.keySet());
  }

  @ParameterizedTest
  @MethodSource("exchanges")
  void shouldEncodeRequestAndParseResponse(JsonNode example) {
    int status = example.get("status").intValue();
    JsonNode response = example.path("answer");
    server.respondWith(
        response.isMissingNode()
            ? new StubResponse(status, "", "", "")
            : StubResponse.json(status, response.toString()));
    ApiCall call = Objects.requireNonNull(CALLS.get(example.get("operation").textValue()));
    KodamaApi api = KodamaApi.at(server.uri());

    if (status >= 400) {
      ProblemException problem =
          catchThrowableOfType(
              ProblemException.class, () -> call.invoke(api, example.path("request")));
      assertThat(problem.status()).isEqualTo(status);
      assertThat(problem.code()).isEqualTo(text(response, "code"));
      assertThat(problem.reason()).isEqualTo(response.path("reason").textValue());
      if (response.has("message")) {
        Post present = Objects.requireNonNull(problem.present());
        assertThat(
                WireExamples.differences(
                    response.get("message"), WireJson.write(present), Set.of()))
            .isEmpty();
      }
      return;
    }
    Object read = call.invoke(api, example.path("request"));

    if (example.has("request")) {
      JsonNode written = server.requests().getFirst().body();
      assertThat(WireExamples.differences(example.get("request"), written, IGNORED_PROFILE_FIELDS))
          .isEmpty();
    }
    if (read != null) {
      JsonNode meaning = (example.has("means") ? example.get("means") : response).deepCopy();
      // This client reads the mentions of a message, but not those of a room.
      meaning
          .findParents("unread_mentions")
          .forEach(room -> ((ObjectNode) room).remove("mentions"));
      if (!(read instanceof UserProfile || read instanceof DirectoryPage)) {
        // The released records lack these fields.
        meaning = WireExamples.without(Set.of("job_title", "department", "phone"), meaning);
      }
      if (meaning.findValue("deactivated_by") != null) {
        if (read instanceof PersonPage) {
          server.respondWith(StubResponse.json(status, response.toString()));
          assertThat(api.admin().users().deactivations(null).users())
              .anyMatch(user -> List.of("admin", "scim").equals(user.deactivatedBy()));
        }
        // The released records lack this field.
        meaning = WireExamples.without(Set.of("deactivated_by"), meaning);
      }
      if (read instanceof PersonPage) {
        server.respondWith(StubResponse.json(status, response.toString()));
        assertThat(differences(meaning, api.admin().users().search(Map.of(), null))).isEmpty();
        // The released record lacks these fields.
        meaning =
            WireExamples.without(Set.of("expires_at", "two_factor", "source", "total"), meaning);
      }
      if (read instanceof EmailNotificationSettings) {
        server.respondWith(StubResponse.json(status, response.toString()));
        assertThat(api.account().emailLanguage()).isEqualTo(text(response, "language_tag"));
        meaning = WireExamples.without(Set.of("language_tag"), meaning);
      }
      if (read instanceof LdapTestResult) {
        // The released record lacks this field.
        meaning = WireExamples.without(Set.of("warning"), meaning);
      }
      if (meaning.findValue("room_type") != null) {
        meaning = WireExamples.without(Set.of("retention_days"), meaning);
      }
      if (read instanceof ReportPage || read instanceof MessageReport) {
        // These are in a ReportedMessagePage.
        meaning = WireExamples.without(Set.of("message", "responses"), meaning);
      }
      assertThat(differences(meaning, read)).isEmpty();
    }
  }

  @Test
  void shouldReadKeywordsAndPauses() {
    AccountApi account = KodamaApi.at(server.uri()).account();
    Instant until = Instant.parse("2026-05-01T13:00:00Z");
    StubResponse paused = StubResponse.json(200, "{\"paused_until\":\"" + until + "\"}");

    server.respondWith(paused);
    assertThat(account.notificationOptions())
        .isEqualTo(new NotificationOptions(List.of(), until, null));
    server.respondWith(paused);
    assertThat(account.deliveryPause("5", 12)).contains(until);
  }

  /** Compares a result with an example. A list result corresponds to the response's only field. */
  private static List<String> differences(JsonNode meaning, Object read) {
    if (!(read instanceof List<?> list)) {
      return WireExamples.differences(meaning, WireJson.write(read), IGNORED_FIELDS);
    }
    JsonNode expected = meaning.elements().next();
    assertThat(list).hasSize(expected.size());
    List<String> differences = new ArrayList<>();
    for (int i = 0; i < list.size(); i++) {
      JsonNode one = expected.get(i);
      if (list.get(i) instanceof String id) {
        assertThat(one.elements().next().textValue()).isEqualTo(id);
      } else {
        differences.addAll(
            WireExamples.differences(one, WireJson.write(list.get(i)), IGNORED_FIELDS));
      }
    }
    return differences;
  }
}
