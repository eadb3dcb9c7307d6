package io.kodama.app.api;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.app.api.ApiDescription.Operation;
import io.kodama.core.api.ChangeRoutes;
import io.kodama.core.api.LiveEventRoutes;
import io.kodama.core.api.MessageRoutes;
import io.kodama.core.api.ReadRoutes;
import io.kodama.core.api.SettingsUpdate;
import io.kodama.core.api.SyncRoutes;
import io.kodama.core.api.ThreadRoutes;
import io.kodama.core.rest.Json;
import io.kodama.docs.Description;
import io.kodama.docs.WireExamples;
import io.kodama.feature.admin.AdminRoomRoutes;
import io.kodama.feature.admin.AdminRoutes;
import io.kodama.feature.admin.PeopleRoutes;
import io.kodama.feature.admin.ProvisioningRoutes;
import io.kodama.feature.attachments.FileRoutes;
import io.kodama.feature.compliance.HoldRoutes;
import io.kodama.feature.compliance.RetentionRoutes;
import io.kodama.feature.email.LetterRoutes;
import io.kodama.feature.integrations.ProgramRoutes;
import io.kodama.feature.integrations.bots.BotRoutes;
import io.kodama.feature.integrations.incoming.WebhookRoutes;
import io.kodama.feature.integrations.outgoing.ListenerRoutes;
import io.kodama.feature.invitations.InviteRoutes;
import io.kodama.feature.mcp.AssistantRoutes;
import io.kodama.feature.notifications.DeviceRoutes;
import io.kodama.feature.notifications.NotificationRoutes;
import io.kodama.feature.rooms.MemberRoutes;
import io.kodama.feature.rooms.RoomCareRoutes;
import io.kodama.feature.rooms.RoomChangeRoutes;
import io.kodama.feature.rooms.RoomRoutes;
import io.kodama.feature.signin.AuthRoutes;
import io.kodama.feature.signin.IdentityRoutes;
import io.kodama.feature.signin.PasskeyAccountRoutes;
import io.kodama.feature.signin.PasskeyRoutes;
import io.kodama.feature.signin.PasswordProof;
import io.kodama.feature.signin.PersonIdentityRoutes;
import io.kodama.feature.signin.RegistrationRoutes;
import io.kodama.feature.signin.SecondStepRoutes;
import io.kodama.feature.signin.SignInRoutes;
import io.kodama.feature.users.UserRoutes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that the server parses the example requests in {@code docs/wire}, and that every
 * documented body has an example. {@link ApiClient} validates responses against the specification
 * in every API test.
 */
class WireExamplesTest {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String JSON_CONTENT = "/content/application~1json/schema";

  /** Loaded once, because each example runs as a separate test. */
  private static final Description DESCRIPTION = Description.closed("openapi.yaml");

  private static final List<Operation> OPERATIONS = new ApiDescription().operations();

  /** Fields that only replies have. A thread root is never a reply. */
  private static final Set<String> OF_ANSWERS = Set.of("thread_seq", "in_room");

  /** The type that each request body is parsed into, by {@code operationId}. */
  private static final Map<String, Class<?>> READ_AS =
      Map.ofEntries(
          entry("setUpServer", RegistrationRoutes.FirstAccount.class),
          entry("register", RegistrationRoutes.NewAccount.class),
          entry("login", AuthRoutes.Login.class),
          entry("resetPassword", AuthRoutes.NewPassword.class),
          entry("refresh", AuthRoutes.Refresh.class),
          entry("logout", AuthRoutes.Refresh.class),
          entry("signInByPasskey", PasskeyRoutes.Signed.class),
          entry("preparePasskey", PasswordProof.Proof.class),
          entry("addPasskey", PasskeyRoutes.NewKey.class),
          entry("preparePasskeyAccount", PasskeyAccountRoutes.Wanted.class),
          entry("registerByPasskey", PasskeyAccountRoutes.NewAccount.class),
          entry("signInBySecondStep", SecondStepRoutes.Typed.class),
          entry("prepareSecondStep", PasswordProof.Proof.class),
          entry("turnSecondStepOn", SecondStepRoutes.Typed.class),
          entry("turnSecondStepOff", PasswordProof.Proof.class),
          entry("returnFromProvider", IdentityRoutes.Back.class),
          entry("signInByIdentity", IdentityRoutes.IdentitySignIn.class),
          entry("registerByIdentity", IdentityRoutes.NewAccount.class),
          entry("linkIdentity", IdentityRoutes.Linking.class),
          entry("changePassword", SignInRoutes.NewPassword.class),
          entry("changeSelf", UserRoutes.Wanted.class),
          entry("askForReset", LetterRoutes.Forgotten.class),
          entry("expectIdentity", PersonIdentityRoutes.Wanted.class),
          entry("askToJoin", LetterRoutes.Joining.class),
          entry("invite", InviteRoutes.Wanted.class),
          entry("sendInvites", LetterRoutes.Invited.class),
          entry("changePerson", PeopleRoutes.Wanted.class),
          entry("changeSettings", SettingsUpdate.class),
          entry("putRetention", RetentionRoutes.Rule.class),
          entry("makeHold", HoldRoutes.Wanted.class),
          entry("createRoom", RoomRoutes.Wanted.class),
          entry("changeRoom", RoomChangeRoutes.Change.class),
          entry("changeKeptRoom", RoomCareRoutes.Change.class),
          entry("putMember", MemberRoutes.Wanted.class),
          entry("sendMessage", MessageRoutes.Sent.class),
          entry("editMessage", ChangeRoutes.Edited.class),
          entry("markRead", ReadRoutes.Mark.class),
          entry("markThreadRead", ThreadRoutes.Read.class),
          entry("markUnread", ReadRoutes.Mark.class),
          entry("markMentionsRead", ReadRoutes.SeenMentions.class),
          entry("linkFiles", FileRoutes.Wanted.class),
          entry("putCursors", SyncRoutes.Acknowledged.class),
          entry("subscribeDevice", DeviceRoutes.Wanted.class),
          entry("putNotificationSettings", NotificationRoutes.General.class),
          entry("putRoomNotificationSettings", NotificationRoutes.SetOfRoom.class),
          entry("createUsers", ProvisioningRoutes.NewUsers.class),
          entry("issueTokens", AdminRoutes.Wanted.class),
          entry("createRooms", AdminRoomRoutes.NewRooms.class),
          entry("nameAdmins", AdminRoutes.Admins.class),
          entry("sendEvents", LiveEventRoutes.Wanted.class),
          entry("addAssistant", AssistantRoutes.Wanted.class),
          entry("askAsAssistant", JsonNode.class),
          entry("addBot", BotRoutes.Wanted.class),
          entry("changeBot", BotRoutes.Changed.class),
          entry("runCommand", ProgramRoutes.Wanted.class),
          entry("makeWebhook", WebhookRoutes.Wanted.class),
          entry("writeByWebhook", JsonNode.class),
          entry("addListener", ListenerRoutes.Wanted.class));

  static Stream<JsonNode> exchanges() {
    return WireExamples.of("http.json");
  }

  static Stream<JsonNode> requests() {
    return exchanges().filter(example -> example.has("request"));
  }

  static List<Operation> operations() {
    return OPERATIONS;
  }

  private static String id(Operation operation) {
    return DESCRIPTION.at(operation.pointer() + "/operationId").textValue();
  }

  private static Operation operation(JsonNode example) {
    String id = example.get("operation").textValue();
    return operations().stream().filter(o -> id(o).equals(id)).findFirst().orElseThrow();
  }

  @ParameterizedTest
  @MethodSource("requests")
  void shouldReadEachRequest(JsonNode example) throws IOException {
    JsonNode request = example.get("request");
    Class<?> type = Objects.requireNonNull(READ_AS.get(example.get("operation").textValue()));

    Object read = Json.read(request.toString().getBytes(StandardCharsets.UTF_8), type);

    assertThat(withoutNulls(JSON.readTree(Json.write(read)))).isEqualTo(withoutNulls(request));
  }

  /** An optional field may be absent or null. */
  private static JsonNode withoutNulls(JsonNode value) {
    JsonNode copy = value.deepCopy();
    if (copy.isObject()) {
      copy.properties().removeIf(field -> field.getValue().isNull());
    }
    copy.forEach(WireExamplesTest::removeNulls);
    return copy;
  }

  private static void removeNulls(JsonNode value) {
    if (value.isObject()) {
      value.properties().removeIf(field -> field.getValue().isNull());
    }
    value.forEach(WireExamplesTest::removeNulls);
  }

  @ParameterizedTest
  @MethodSource("exchanges")
  void shouldDescribeEachExample(JsonNode example) {
    String pointer = operation(example).pointer();
    if (example.has("request")) {
      JsonNode schema = DESCRIPTION.at(pointer + "/requestBody" + JSON_CONTENT);
      assertThat(DESCRIPTION.faults(schema, example.get("request"))).isEmpty();
    }
    JsonNode described = DESCRIPTION.at(pointer + "/responses/" + example.get("status"));
    if (example.has("answer")) {
      JsonNode schema = described.get("content").elements().next().get("schema");
      JsonNode answer = example.get(example.has("means") ? "means" : "answer");
      assertThat(DESCRIPTION.faults(schema, answer)).isEmpty();
    } else {
      assertThat(described.has("content")).isFalse();
    }
  }

  /** Returns the body schemas of an operation, excluding error responses. */
  private static List<JsonNode> described(Operation operation) {
    List<JsonNode> schemas = new ArrayList<>();
    schemas.add(DESCRIPTION.at(operation.pointer() + "/requestBody" + JSON_CONTENT));
    for (var response : DESCRIPTION.at(operation.pointer() + "/responses").properties()) {
      if (response.getKey().startsWith("2")) {
        schemas.add(DESCRIPTION.resolve(response.getValue()).at(JSON_CONTENT));
      }
    }
    schemas.removeIf(JsonNode::isMissingNode);
    return schemas;
  }

  @ParameterizedTest
  @MethodSource("operations")
  void shouldHaveAnExampleOfEachFieldThatIsDescribed(Operation operation) {
    List<JsonNode> bodies =
        exchanges()
            .flatMap(example -> Stream.of(example.path("request"), example.path("answer")))
            .filter(JsonNode::isObject)
            .toList();
    for (JsonNode schema : described(operation)) {
      Set<String> shown = new TreeSet<>();
      bodies.stream()
          .filter(body -> DESCRIPTION.faults(schema, body).isEmpty())
          .forEach(body -> shown.addAll(WireExamples.fields(body)));

      Set<String> described = new TreeSet<>(DESCRIPTION.fields(schema));
      if (id(operation).equals("listThreads")) {
        described.removeAll(OF_ANSWERS);
      }
      assertThat(shown).as(schema.toString()).containsAll(described);
    }
  }

  @Test
  void shouldHaveAnExampleOfEachOperationWithABody() {
    assertThat(exchanges().map(example -> example.get("operation").textValue()))
        .containsAll(
            operations().stream()
                .filter(o -> !described(o).isEmpty())
                .map(WireExamplesTest::id)
                .toList());
  }

  @Test
  void shouldReadEachRequestThatIsDescribed() {
    assertThat(operations())
        .filteredOn(
            operation ->
                !DESCRIPTION
                    .at(operation.pointer() + "/requestBody" + JSON_CONTENT)
                    .isMissingNode())
        .extracting(WireExamplesTest::id)
        .containsExactlyInAnyOrderElementsOf(READ_AS.keySet());
  }
}
