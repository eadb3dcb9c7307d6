package io.kodama.app.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.releases.PlainApiClient;
import io.kodama.releases.PlainApiClient.Response;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sends requests that do not match the OpenAPI description. JSON literals use single quotes. */
class IgnoredFieldsIT {
  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();
  private final PlainApiClient calls =
      new PlainApiClient(
          HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build(), api.client.base());

  @AfterEach
  void closeClient() {
    calls.http().close();
  }

  private Response send(ApiUser caller, String method, String path, String body) {
    return calls.send(method, path, caller.token(), json(body), Map.of());
  }

  private static byte[] json(String text) {
    return text.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
  }

  private static String warning(Response response) {
    response.requireSuccess();
    return response.headers().firstValue("Kodama-Warning").orElse("");
  }

  @Test
  void shouldSendAMessageWithoutItsUnusableData() {
    String room = ann.post("/rooms", Map.of("room_type", "group")).text("room_id");
    List<String> paths = List.of("/rooms/" + room + "/messages", "/scheduled");
    for (String data :
        List.of("'marker'", "{'marker':'\\u0000'}", "{'marker':'" + "x".repeat(4096) + "'}")) {
      for (String path : paths) {
        String body =
            "{'client_id':'%s','room_id':'%s','send_at':'%s','content':'Paid','data':%s}"
                .formatted(UUID.randomUUID(), room, ApiFixture.now().plusSeconds(3600), data);
        assertThat(warning(send(ann, "POST", path, body)))
            .startsWith("ignored_fields: data; data must be a JSON object");
      }
    }

    assertThat(paths)
        .allSatisfy(
            path -> assertThat(ann.get(path).body()).contains("Paid").doesNotContain("marker"));
  }

  @Test
  void shouldApplyUsableFieldsAndNameTheOthers() {
    Response response =
        send(
            ann,
            "PATCH",
            "/users/me",
            "{'display_name':'Ann','reading':'an','status':'busy','username':'root','admin':true}");

    assertThat(warning(response))
        .contains("ignored_fields: status, username;", "ignored_fields: admin;");
    assertThat(List.of("display_name", "reading", "username", "admin"))
        .map(ann.get("/users/me")::text)
        .containsExactly("Ann", "an", ann.username(), "false");
    assertThat(warning(send(ann, "PATCH", "/users/me", "{'display_name':'Ann'}"))).isEmpty();
  }

  @Test
  void shouldCreateUsersWithoutRolesPasswordsOrInvalidAddresses() {
    String name = api.newUsername() + "-";
    Response response =
        send(
            api.admin(),
            "POST",
            "/admin/users",
            """
        {'users':[{'username':'%1$sa','email':'%1$sa@example.org','admin':true,'password':'%2$s'},
          {'username':'%1$sb','email':'n/a'},{'username':'%1$sc','email':false}]}"""
                .formatted(name, ApiFixture.PASSWORD));

    assertThat(warning(response))
        .contains("users[1].email", "admin, password")
        .doesNotContain(ApiFixture.PASSWORD);
    TestResponse users = api.admin().get("/admin/users?query=" + name);
    assertThat(users.fieldValues("users", "email")).containsExactly(name + "a@example.org");
    assertThat(users.fieldValues("users", "admin")).containsExactly("false", "false", "false");
    assertThat(
            calls
                .call(
                    "POST",
                    "/auth/login",
                    null,
                    Map.of("username", name + "a", "password", ApiFixture.PASSWORD))
                .status())
        .isEqualTo(401);
  }

  @Test
  void shouldIgnoreOnlyAddedQueryParameters() {
    String path = "/rooms/" + api.createGroup(ann) + "/messages?include=all&preview=1";

    assertThat(warning(calls.get(path, ann.token())))
        .startsWith("ignored_fields: include, preview;");
    assertThat(calls.get(path + "&limit=all", ann.token()).status()).isEqualTo(422);
  }

  @Test
  void shouldRejectAnUnusableRestrictionOrOnlyField() {
    String path = "/rooms/" + api.createGroup(ann);

    assertThat(send(ann, "PATCH", path, "{'name':'News','posts_from':'admin'}").status())
        .isEqualTo(422);
    assertThat(send(ann, "PATCH", path, "{'topic':7}").status()).isEqualTo(422);
  }

  @Test
  void shouldKeepTheHeaderShortAndPrintable() {
    String room = "/rooms/" + api.createGroup(ann);
    String fields =
        ann.get(room)
            .body()
            .replace(
                "\"name\"",
                "'member_ids':[],'owner_id':'1','peer':1,'included':1,'retention_days':1,'last_message':1,'mentions':1,'name'");
    assertThat(warning(send(ann, "PATCH", room, fields))).hasSize(1024).contains("mentions");

    Response response =
        send(
            api.admin(),
            "PATCH",
            "/admin/bots/" + api.createBot("read").id(),
            "{'display_name':'Bot','features':{'events':['花\\r\\nvase']}}");
    assertThat(warning(response)).endsWith("???vase");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      handling=strict | 422
      wait=5, Handling = "strict"; a=b | 422
      handling=lenient, handling=strict | 201
      handling=strictly | 201
      return=minimal; handling=strict | 201
      """)
  void shouldRejectOnlyIfTheCallerPrefersIt(String preferences, int status) {
    byte[] body = json("{'room_type':'group','topic':'Blue vase'}");

    assertThat(
            calls.send("POST", "/rooms", ann.token(), body, Map.of("Prefer", preferences)).status())
        .isEqualTo(status);
    assertThat(ann.get("/rooms").body()).doesNotContain("Blue vase");
  }
}
