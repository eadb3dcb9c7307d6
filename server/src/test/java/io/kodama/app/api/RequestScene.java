package io.kodama.app.api;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.SharedRows;
import io.kodama.feature.mcp.TestOAuthClient;
import io.kodama.feature.signin.TestEnrollment;
import io.kodama.feature.signin.oidc.FakeIdentityProvider;
import io.kodama.feature.signin.passkey.FakeAuthenticator;
import io.kodama.feature.signin.twofactor.AuthenticatorApp;
import io.kodama.feature.slack.SlackBot;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.feature.slack.views.ViewBot;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.config.TeamConfig.RegistrationPolicy;
import io.kodama.platform.config.TeamOverrides;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Creates the users and resources that the placeholders of a {@link ValidRequest} name, once. */
final class RequestScene implements AutoCloseable {
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{([a-z_]+)}");

  /** A Slack layout with one button. */
  private static final String BLOCKS =
      """
      [{"type": "actions", "elements": [
        {"type": "button", "action_id": "ship", "text": {"type": "plain_text", "text": "Ship"}}]}]
      """;

  private final ApiFixture api;
  private final FakeIdentityProvider provider;
  private final Map<String, String> values = new HashMap<>();
  private final FakeAuthenticator authenticator = new FakeAuthenticator();

  /** A placeholder that needs other settings replaces it. */
  private ValidatingApiClient server;

  private @Nullable ViewBot slackApp;

  RequestScene(ApiFixture api, ValidatingApiClient server, FakeIdentityProvider provider) {
    this.api = api;
    this.server = server;
    this.provider = provider;
  }

  /** A scene whose user and room exist. It cannot sign in at an identity provider. */
  RequestScene(ApiFixture api, ApiUser user, RoomId room) {
    this(api, api.client, null);
    remember("user", user);
    values.put("room_id", room.toString());
  }

  /** Creates everything that the request names. */
  void prepare(ValidRequest request) {
    value(request.caller());
    expand(request.target() + request.body());
  }

  @Override
  public void close() {
    if (slackApp != null) {
      slackApp.close();
    }
  }

  TestResponse send(ValidRequest request) {
    Map<String, String> headers = new HashMap<>(request.headers());
    if (!request.caller().equals("anonymous")) {
      headers.put("Authorization", "Bearer " + value(request.caller()));
    }
    String target = expand(request.target());
    Object body = request.body().equals("png") ? SlackBot.png() : expand(request.body());
    boolean hasBody = !request.body().isEmpty() && !request.method().equals("GET");
    return server.exchange(request.method(), target, hasBody ? body : null, headers);
  }

  String expand(String template) {
    return PLACEHOLDER
        .matcher(template)
        .replaceAll(
            found ->
                Matcher.quoteReplacement(
                    new String(
                        JsonStringEncoder.getInstance().quoteAsString(value(found.group(1))))));
  }

  private String value(String name) {
    return switch (name) {
      case "anonymous" -> "";
      case "admin" -> api.admin().token();
      case "password" -> ApiFixture.PASSWORD;
      case "provider_id" -> "company";
      case "button_id" -> "ship";
      case "reaction" -> "yes";
      case "uuid" -> UUID.randomUUID().toString();
      case "name" -> api.newUsername();
      case "tomorrow" ->
          ApiFixture.now().plus(Duration.ofDays(1)).truncatedTo(ChronoUnit.SECONDS).toString();
      default -> {
        if (!values.containsKey(name)) {
          create(name);
        }
        yield values.get(name);
      }
    };
  }

  private void create(String name) {
    switch (name) {
      case "user", "user_id", "username" -> {
        ApiUser user = api.registerUser();
        remember("user", user);
        values.put("username", user.username());
      }
      case "member", "member_id" -> remember("member", api.createUser());
      case "bot", "bot_id" -> {
        remember("bot", api.createBot("read", "write"));
        call("user PUT /rooms/{room_id}/members/{bot_id} {'role':'member'}");
      }
      case "subject" -> values.put(name, api.newUsername() + "@company.example");
      case "identity" -> values.put(name, signInAtProvider());
      case "identity_id" -> {
        call("user POST /auth/identities {'identity':'{identity}','password':'{password}'}");
        values.put(name, call("user GET /auth/identities").findPath(name).asText());
      }
      case "passkey_id" -> {
        call("user POST /auth/passkeys {'ticket':'{passkey_ticket}','credential':'{passkey}'}");
        values.put(name, call("user GET /auth/passkeys").findPath(name).asText());
      }
      case "linked_identity" -> {
        value("identity_id");
        values.put(name, signInAtProvider());
      }
      case "flow_ticket", "flow_state", "flow_code" ->
          authorizeAtProvider().forEach((field, text) -> values.put("flow_" + field, text));
      case "totp_ticket", "totp_code" -> {
        JsonNode setup = call("user POST /auth/two-factor {'password':'{password}'}");
        values.put("totp_ticket", setup.get("ticket").asText());
        rememberCodes(setup);
      }
      case "second_step" -> {
        call("user PUT /auth/two-factor {'ticket':'{totp_ticket}','code':'{totp_code}'}");
        values.put(name, startSignIn());
      }
      case "enrollment" -> {
        value("user");
        server = api.serveWith(with -> with.config.put("sign-in.require-two-factor", "everyone"));
        values.put(name, startSignIn());
      }
      case "enrolled_totp_ticket" -> {
        JsonNode setup =
            call("anonymous POST /auth/enrollment/two-factor/new {'enrollment':'{enrollment}'}");
        values.put(name, setup.get("ticket").asText());
        rememberCodes(setup);
      }
      case "enrolled_passkey_ticket", "enrolled_passkey" ->
          answer(
              "enrolled_passkey",
              "anonymous POST /auth/enrollment/passkey/new {'enrollment':'{enrollment}'}");
      case "assertion_ticket", "assertion" -> {
        value("passkey_id");
        JsonNode challenge = call("anonymous POST /auth/passkeys/options");
        values.put("assertion_ticket", challenge.get("ticket").asText());
        values.put(
            "assertion",
            authenticator.signAssertion(
                challenge.get("options").asText(), server.base().toString()));
      }
      case "allowed_email" -> {
        server = api.serve(openTo("office.example"));
        values.put(name, api.newUsername() + "@office.example");
      }
      case "consent" ->
          values.put(name, lastSegment(new TestOAuthClient(server.base(), "none").authorize()));
      case "upload_id" -> values.put(name, startUpload(8, ""));
      case "finished_upload_id" -> values.put(name, startUpload(4, " text"));
      case "app_id" -> values.put(name, slackApp().slack.user().id());
      case "app_seq", "control_id" -> {
        slackApp().slack.ok("chat.postMessage", "channel", channel(), "blocks", BLOCKS);
        values.put("app_seq", "1");
        values.put("control_id", controlOf(call("user GET /rooms/{room_id}/messages/1")));
      }
      case "button_token" -> {
        UserId user = UserId.parse(value("user_id")).orElseThrow();
        slackApp()
            .slack
            .ok(
                "chat.postEphemeral",
                "channel",
                channel(),
                "user",
                SlackIds.user(user),
                "blocks",
                BLOCKS);
        JsonNode frame = api.deliveries.awaitEphemeral(room(), user, 0);
        values.put(name, frame.get("button_token").asText());
        values.put("control_id", controlOf(frame));
      }
      case "view_id" -> openView();
      case "command" -> {
        value("app_id");
        values.put(name, "form");
      }
      case "home_id" -> {
        value("app_room_id");
        values.put(name, value("app_id"));
      }
      case "passkey_ticket", "passkey" ->
          answer("passkey", "user POST /auth/passkeys/new {'password':'{password}'}");
      case "first_passkey_ticket", "first_passkey" ->
          answer(
              "first_passkey", "anonymous POST /auth/passkeys/account/new {'username':'{name}'}");
      default -> {
        String[] recipe =
            Objects.requireNonNull(SharedRows.RESOURCES.map().get(name), name).split(" ", 2);
        JsonNode found = Objects.requireNonNull(call(recipe[1]).findValue(recipe[0]), name);
        values.put(name, recipe[0].endsWith("url") ? lastSegment(found.asText()) : found.asText());
      }
    }
  }

  private void remember(String name, ApiUser user) {
    values.put(name, user.token());
    values.put(name + "_id", user.id());
  }

  private void answer(String name, String request) {
    JsonNode challenge = call(request);
    values.put(name + "_ticket", challenge.get("ticket").asText());
    values.put(
        name,
        authenticator.createCredential(
            challenge.get("options").asText(), server.base().toString()));
  }

  private static String lastSegment(String url) {
    return url.replaceAll(".*/|\\?.*", "");
  }

  /** Stores the current code of a new authenticator app, and its next one. */
  private void rememberCodes(JsonNode setup) {
    Instant now = ApiFixture.now();
    api.setTwoFactorTime(now);
    AuthenticatorApp app = new AuthenticatorApp(setup.get("secret").asText());
    values.put("totp_code", app.code(now, 0));
    values.put("next_totp_code", app.code(now, 1));
  }

  /** Returns the ticket of a sign-in that needs two-factor authentication. */
  private String startSignIn() {
    return TestEnrollment.login(server, value("username")).text("ticket");
  }

  private static TeamOverrides openTo(String emailDomain) {
    return new TeamOverrides(
        Optional.empty(),
        Optional.of(RegistrationPolicy.OPEN),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.of(List.of(emailDomain)),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  private String startUpload(int length, String body) {
    String line =
        "user POST /rooms/{room_id}/uploads <Tus-Resumable: 1.0.0; Upload-Length: %d; Content-Type: application/offset+octet-stream>%s"
            .formatted(length, body);
    TestResponse reply = MarkedRoom.ok(send(ValidRequest.parse(line)));
    return lastSegment(reply.headers().firstValue("Location").orElseThrow());
  }

  /** Returns a Slack app in the room, which has a command and a shortcut and accepts every call. */
  private ViewBot slackApp() {
    if (slackApp == null) {
      slackApp = new ViewBot(api);
      Object shortcut = Map.of("type", "message", "callback_id", "file", "name", "File this");
      slackApp.change(Map.of("features", Map.of("shortcuts", List.of(shortcut))));
      call(
          "user PUT /rooms/{room_id}/members/" + slackApp.slack.user().id() + " {'role':'member'}");
    }
    return slackApp;
  }

  private RoomId room() {
    return RoomId.parse(value("room_id")).orElseThrow();
  }

  private String channel() {
    return SlackIds.channel(room(), RoomType.GROUP);
  }

  private static String controlOf(JsonNode layout) {
    return layout.requiredAt("/blocks/0/elements/0/id").asText();
  }

  private void openView() {
    call("user POST /rooms/{room_id}/commands?tab_id=tab {'name':'{command}'}");
    String modal =
        """
        {"type": "modal", "title": {"type": "plain_text", "text": "Ship"},
         "submit": {"type": "plain_text", "text": "Go"}, "blocks": %s}
        """
            .formatted(BLOCKS);
    slackApp().slack.ok("views.open", "trigger_id", slackApp().last("/trigger_id"), "view", modal);
    JsonNode view = call("user GET /views?tab_id=tab").requiredAt("/views/0");
    values.put("view_id", view.get("view_id").asText());
    values.put("control_id", controlOf(view));
  }

  private String signInAtProvider() {
    return server
        .call(null, "POST", "/auth/providers/company/identity", authorizeAtProvider())
        .text("identity");
  }

  private Map<String, String> authorizeAtProvider() {
    JsonNode flow = call("anonymous POST /auth/providers/company");
    String email = value("subject");
    Map<String, String> callback =
        new HashMap<>(
            provider.signIn(
                flow.get("url").asText(),
                claims ->
                    claims.subject(email).claim("email", email).claim("email_verified", true)));
    callback.put("ticket", flow.get("ticket").asText());
    return callback;
  }

  private JsonNode call(String line) {
    return MarkedRoom.ok(send(ValidRequest.parse(line))).json();
  }
}
