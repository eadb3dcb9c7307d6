package io.kodama.feature.scim;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.core.store.Right;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.jobs.TestJobs;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests SCIM with requests in the shapes that Microsoft ("Develop a SCIM endpoint" and its page on
 * SCIM compliance) and Okta ("Okta and SCIM Version 2.0") document.
 */
class ScimIT {

  private static final String ENTERPRISE =
      "urn:ietf:params:scim:schemas:extension:enterprise:2.0:User";

  private final ApiFixture api = ApiFixture.shared();
  private final ScimClient scim = new ScimClient(api.client.base(), ApiFixture.CONFIGURED_KEY);
  private final String name = api.newUsername();
  private final String login = name + "@Morino.example";

  private String createUser(String userName) {
    return scim.create("/Users", "{'userName': '" + userName + "'}");
  }

  private TestResponse account(String id) {
    return api.admin().get("/users/" + id);
  }

  private ApiUser signedIn(String id) {
    return api.withTokenFrom(
        ApiFixture.CONFIGURED_KEY, new ApiUser(api.client, UserId.parse(id).orElseThrow(), "", ""));
  }

  @Test
  void shouldReturnAFullPageOfUsersThatExceedTheReadBudget() {
    String phones =
        IntStream.range(0, 900)
            .mapToObj(i -> "{'value': '" + i + "'}")
            .collect(Collectors.joining(","));
    List<String> ids =
        IntStream.range(0, 8)
            .mapToObj(
                i ->
                    scim.create(
                        "/Users",
                        "{'userName': '%s-%d', 'title': '%s', 'phoneNumbers': [%s]}"
                            .formatted(name, i, name, phones)))
            .toList();

    assertThat(scim.find("/Users", "title eq '" + name + "'")).isEqualTo(ids);
  }

  @Test
  void shouldRejectWhatItCannotApply() {
    String path = "/Users/" + createUser(login);

    assertThat(scim.send("DELETE", path, "", Map.of("If-Match", "W/\"1\"")).status())
        .isEqualTo(412);
    assertThat(scim.send("DELETE", path, "", Map.of("If-None-Match", "*")).status()).isEqualTo(412);
    assertThat(scim.get("/Users?sortBy=userName").text("detail")).contains("sortBy");
    assertThat(scim.get(path + "?attributes=id&excludedAttributes=id").text("detail"))
        .contains("excludedAttributes");
    assertThat(scim.get("/Schemas?filter=x").status()).isEqualTo(403);
    assertThat(
            scim.patch(path, "{'op': 'replace', 'path': 'password', 'value': 'a new one'}")
                .text("detail"))
        .contains("password");
    assertThat(scim.patch(path, "{'op': 'replace', 'value': {'password': 'a new one'}}").status())
        .isEqualTo(400);
    assertThat(scim.send("GET", path, "", Map.of("If-Match", "*")).text("active"))
        .isEqualTo("true");
    assertThat(
            scim.patch(path, "{'op': 'replace', 'value': {'password': 'a', 'active': false}}")
                .text("active"))
        .isEqualTo("false");
  }

  @Test
  void shouldSyncProfileFieldsAndMakeThemReadOnly() {
    String id =
        scim.create(
            "/Users",
            """
            {'userName': '%s', 'title': 'Buyer',
             'phoneNumbers': [{'type': 'mobile', 'value': '1'}, {'type': 'work', 'value': 'tel:+81-3'}]}
            """
                .formatted(login));
    ApiUser user = signedIn(id);
    String profile = "/users/" + id + "/profile";

    assertThat(user.get(profile).text("phone")).isEqualTo("+81-3");
    assertThat(user.get(profile).json().get("managed_fields"))
        .hasToString("[\"job_title\",\"phone\"]");
    assertThat(user.patch("/users/me", Map.of("job_title", "CEO")).code()).isEqualTo("managed");
    assertThat(user.patch("/users/me", Map.of("job_title", "Buyer", "department", "Own")).status())
        .isEqualTo(200);

    scim.patch("/Users/" + id, "{'op': 'remove', 'path': 'title'}");
    assertThat(user.get(profile).json().has("job_title")).isFalse();
    assertThat(user.get(profile).text("department")).isEqualTo("Own");
    assertThat(user.patch("/users/me", Map.of("job_title", "CEO")).text("job_title"))
        .isEqualTo("CEO");
  }

  @Test
  void shouldCopyTheAttributesThatAnEarlierReleaseStored() {
    String id = createUser(login);
    String attributes =
        "{'title': 'Buyer', '%s': {'department': '%s-dept'}}"
            .formatted(ENTERPRISE, name)
            .replace('\'', '"');
    api.database.autocommit(
        "write like 0.4.0",
        connection -> {
          try (var update =
              connection.prepareStatement(
                  "UPDATE scim_users SET attributes = attributes || ?::jsonb, modified_at = now() WHERE user_id = ?")) {
            update.setString(1, attributes);
            update.setLong(2, Long.parseLong(id));
            return update.executeUpdate();
          }
        });
    ScimProfileCopier copier = new ScimProfileCopier(api.database, TestJobs.unguarded());

    assertThat(copier.runBatch()).isTrue();

    assertThat(
            api.admin().get("/directory?query=" + name + "-dept").fieldValues("users", "job_title"))
        .containsExactly("Buyer");
    assertThat(copier.runBatch()).isFalse();
  }

  @Test
  void shouldProvisionUserAsEntraDoes() {
    assertThat(scim.find("/Users", "userName eq '" + login + "'")).isEmpty();
    String id =
        scim.create(
            "/Users",
            """
            {'schemas': ['urn:ietf:params:scim:schemas:core:2.0:User', '%s'],
             'externalId': 'X%s', 'userName': '%s', 'active': true, 'roles': [],
             'emails': [{'primary': true, 'type': 'work', 'value': 'mail.%s'}],
             'meta': {'resourceType': 'User'},
             'name': {'formatted': '森 さくら', 'familyName': '森', 'givenName': 'さくら'}}
            """
                .formatted(ENTERPRISE, name, login, login));
    String path = "/Users/" + id;
    assertThat(scim.get(path).text("userName")).isEqualTo(login);
    assertThat(account(id).text("username")).isEqualTo(name);
    assertThat(account(id).text("display_name")).isEqualTo("森 さくら");
    for (String filter :
        List.of(
            "USERNAME Eq '" + login.toUpperCase(Locale.ROOT) + "'",
            "externalId eq 'X" + name + "'",
            "emails[type eq 'work'].value eq 'mail." + login + "'",
            "active eq true and (id eq '" + id + "')")) {
      assertThat(scim.find("/Users", filter)).as(filter).containsExactly(id);
    }
    assertThat(scim.find("/Users", "externalId eq 'x" + name + "'")).isEmpty();

    JsonNode patched =
        scim.patch(
                path,
                """
                {'op': 'Replace', 'path': 'emails[type eq \\'work\\'].value', 'value': 'other.%s'},
                {'op': 'Replace', 'path': 'userName', 'value': 'new.%s'},
                {'op': 'Add', 'path': 'phoneNumbers[type eq \\'mobile\\'].value', 'value': '5550'},
                {'op': 'Add', 'path': '%s:manager', 'value': '7'},
                {'op': 'replace', 'value':
                  {'displayName': 'Sakura', 'name.familyName': '林', '%s:employeeNumber': '12'}}
                """
                    .formatted(login, login, ENTERPRISE, ENTERPRISE))
            .json();
    assertThat(
            Stream.of(
                    "/name/familyName",
                    "/name/givenName",
                    "/phoneNumbers/0/type",
                    "/" + ENTERPRISE + "/employeeNumber")
                .map(pointer -> patched.at(pointer).asText()))
        .containsExactly("林", "さくら", "mobile", "12");
    assertThat(scim.find("/Users", "id eq '" + id + "' and manager eq '7'")).containsExactly(id);
    assertThat(
            api.admin().get("/admin/users?query=other." + login).fieldValues("users", "username"))
        .containsExactly("new." + name);

    ApiUser user = signedIn(id);
    scim.patch(path, "{'op': 'Replace', 'path': 'active', 'value': 'False'}");
    assertThat(user.get("/users/me").status()).isEqualTo(401);
    assertThat(scim.find("/Users", "active eq false and id eq '" + id + "'")).containsExactly(id);
    scim.patch(path, "{'op': 'Replace', 'path': 'active', 'value': true}");
    assertThat(signedIn(id).get("/users/me").status()).isEqualTo(200);
  }

  @Test
  void shouldProvisionUserAsOktaDoes() {
    String body =
        """
        {'schemas': ['urn:ietf:params:scim:schemas:core:2.0:User'], 'userName': '%s',
         'name': {'givenName': 'Ren', 'familyName': 'Ito'}, 'locale': 'ja-JP', 'groups': [],
         'emails': [{'primary': true, 'value': 'shared@morino.example', 'type': 'work'}],
         'externalId': '00u1', 'password': 'not to be stored', 'active': true}
        """
            .formatted(login);
    String id = scim.create("/Users", body);
    String path = "/Users/" + id;
    assertThat(scim.get(path).body()).doesNotContain("password");
    assertThat(api.users.findCredentials(name).orElseThrow().passwordHash()).isNull();
    assertThat(scim.send("POST", "/Users", body.replace("@Morino", "@morino")).text("scimType"))
        .isEqualTo("uniqueness");
    String namesake = scim.create("/Users", body.replace("@Morino", "@other"));
    assertThat(account(namesake).text("username")).isEqualTo(name + "-2");
    assertThat(scim.send("PUT", "/Users/" + namesake, body).status()).isEqualTo(409);

    TestResponse before = scim.get(path);
    assertThat(scim.send("PUT", path, before.body()).json()).isEqualTo(before.json());
    scim.send("PUT", path, before.body().replace("Ito", "Sato"));
    assertThat(account(id).text("display_name")).isEqualTo("Ren Sato");
    scim.patch(path, "{'op': 'replace', 'value': {'active': false}}");
    assertThat(account(id).json().path("deactivated").asBoolean()).isTrue();
  }

  @Test
  void shouldProvisionGroups() {
    String ann = createUser(login);
    String bob = createUser("b" + login);
    String id =
        scim.create(
            "/Groups",
            "{'externalId': 'g%s', 'displayName': 'Équipe %s', 'members': []}"
                .formatted(name, name));
    String path = "/Groups/" + id;
    assertThat(scim.find("/Groups", "displayName eq 'équipe " + name + "'")).containsExactly(id);
    assertThat(scim.send("POST", "/Groups", "{'displayName': 'Équipe " + name + "'}").status())
        .isEqualTo(409);
    assertThat(api.admin().put("/admin/groups/" + id + "/members/" + ann, "").code())
        .isEqualTo("managed");

    assertMembersAfter(
        path,
        "{'op': 'Add', 'path': 'members', 'value': [{'$ref': null, 'value': '%s'}, {'value': '%s'}, {'value': '7'}]}"
            .formatted(ann, bob),
        ann,
        bob);
    assertMembersAfter(
        path,
        "{'op': 'Remove', 'path': 'members', 'value': [{'$ref': null, 'value': '%s'}]}"
            .formatted(ann),
        bob);
    assertMembersAfter(path, "{'op': 'remove', 'path': 'members', 'value': []}", bob);
    assertMembersAfter(
        path,
        "{'op': 'replace', 'value': {'id': '%s', 'displayName': 'New %s'}}".formatted(id, name),
        bob);
    assertThat(scim.find("/Groups", "id eq '" + id + "' and members eq '" + bob + "'"))
        .containsExactly(id);
    assertThat(scim.find("/Groups", "members[value eq '" + ann + "']")).isEmpty();
    assertThat(scim.get(path + "?excludedAttributes=members").body())
        .contains("New " + name)
        .doesNotContain("members");
    assertMembersAfter(
        path,
        "{'op': 'replace', 'path': 'members', 'value': [{'value': '%s', 'display': 'A'}]}"
            .formatted(ann),
        ann);
    assertMembersAfter(
        path, "{'op': 'remove', 'path': 'members[value eq \\'%s\\']'}".formatted(ann));
    assertThat(
            scim.send(
                    "PUT",
                    path,
                    "{'displayName': '%s', 'members': [{'value': '%s'}]}".formatted(name, bob))
                .fieldValues("members", "value"))
        .containsExactly(bob);
    scim.send("DELETE", "/Users/" + bob, "");
    assertThat(scim.get(path).json().get("members")).isEmpty();
    assertThat(scim.send("DELETE", path, "").status()).isEqualTo(204);
    assertThat(scim.get(path).status()).isEqualTo(404);

    String local =
        api.admin()
            .post("/admin/groups", Map.of("handle", api.newUsername(), "name", "A"))
            .text("group_id");
    assertThat(scim.send("DELETE", "/Groups/" + local, "").status()).isEqualTo(404);
  }

  private void assertMembersAfter(String path, String operations, String... members) {
    assertThat(scim.patch(path, operations).status()).isEqualTo(204);
    assertThat(scim.get(path).fieldValues("members", "value")).containsExactly(members);
  }

  @Test
  void shouldDeactivateOnDeleteAndCreateNewAccountAfterwards() {
    String id = createUser(login);
    ApiUser user = signedIn(id);
    assertThat(scim.send("DELETE", "/Users/" + id, "").status()).isEqualTo(204);
    assertThat(user.get("/users/me").status()).isEqualTo(401);
    for (String method : List.of("GET", "PUT", "DELETE")) {
      assertThat(scim.send(method, "/Users/" + id, "{'userName': 'a'}").status()).isEqualTo(404);
    }
    assertThat(scim.find("/Users", "userName eq '" + login + "'")).isEmpty();
    String again = createUser(login);
    assertThat(again).isNotEqualTo(id);
    api.admin().delete("/admin/users/" + again + "?messages=keep");
    assertThat(createUser(login)).as("erasure frees the userName").isNotEqualTo(again);
  }

  @Test
  void shouldAdoptAccountOnlyIfUserNameIsItsEmailAddress() {
    ApiUser ann = api.createUser();
    api.updateUser(ann, "email", login);
    assertThat(
            scim.create(
                "/Users",
                "{'userName': '%s', 'emails': [{'value': '%s'}]}".formatted(ann.username(), login)))
        .isNotEqualTo(ann.id());
    assertThat(createUser(login)).isEqualTo(ann.id());
    assertThat(account(ann.id()).text("username")).isEqualTo(ann.username());
  }

  @Test
  void shouldNotReactivateExpiredAccount() {
    String id = scim.create("/Users", "{'userName': '" + login + "', 'active': false}");
    api.database
        .query(Sql.parse("UPDATE users SET expires_at = 'epoch' WHERE user_id = " + id))
        .update();
    assertThat(
            scim.patch("/Users/" + id, "{'op': 'replace', 'value': {'active': true}}")
                .json()
                .get("active")
                .asBoolean())
        .isFalse();
  }

  @Test
  void shouldPaginateAndSelectAttributes() {
    List<String> ids =
        Stream.of("a", "b", "c")
            .map(
                prefix ->
                    scim.create(
                        "/Users",
                        "{'userName': '%s', 'title': '%s', 'name': {'givenName': 'G', 'familyName': 'F'}}"
                            .formatted(prefix + login, name)))
            .toList();
    String list = "/Users?filter=title+eq+%22" + name + "%22";
    TestResponse page = scim.get(list + "&startIndex=2&count=1&attributes=name.givenName");
    assertThat(page.fieldValues("Resources", "id")).containsExactly(ids.get(1));
    assertThat(page.body())
        .contains("\"totalResults\":3", "givenName")
        .doesNotContain("familyName", "userName");
    assertThat(scim.get(list + "&startIndex=-4").fieldValues("Resources", "id")).isEqualTo(ids);
    assertThat(scim.get(list + "&count=0").json().get("Resources")).isEmpty();
    assertThat(scim.get("/Users?count=2").json().get("Resources")).hasSize(2);
  }

  @Test
  void shouldRejectBadRequestsWithoutChangingAnything() {
    for (String body :
        List.of(
            "",
            "[]",
            "{",
            "null",
            "{}",
            "{'userName': {}}",
            "{'userName': 'a\\u0000'}",
            "{'userName': 'a', 'active': 'no'}")) {
      assertThat(scim.send("POST", "/Users", body).status()).as(body).isEqualTo(400);
    }
    String path = "/Users/" + createUser(login);
    for (String operation :
        List.of(
            "{'op': 'move'}",
            "{'op': 'remove'}",
            "{'op': 'remove', 'path': 'userName'}",
            "{'op': 'add', 'path': 'emails[', 'value': 'a'}")) {
      assertThat(
              scim.patch(path, "{'op': 'add', 'path': 'title', 'value': 'a'}, " + operation)
                  .status())
          .as(operation)
          .isEqualTo(400);
    }
    assertThat(scim.get(path).body()).doesNotContain("title");
    assertThat(scim.get("/Users?filter=userName+co+%22a%22").text("scimType"))
        .isEqualTo("invalidFilter");
    assertThat(scim.get("/Users?count=x").status()).isEqualTo(400);
    assertThat(scim.get("/Users/x").status()).isEqualTo(404);
    assertThat(scim.get("/Other").status()).isEqualTo(404);
    for (String unsupported : List.of("/.search", "/Users/.search", "/Groups/.search", "/Bulk")) {
      TestResponse reply = scim.send("POST", unsupported, "{}");
      assertThat(reply.status()).isEqualTo(501);
      assertThat(reply.text("detail")).contains("not supported");
    }
    assertThat(scim.send("DELETE", "/Schemas", "").status()).isEqualTo(405);
  }

  @Test
  void shouldRequireKeyWithManageRight() {
    assertThat(
            Stream.of(
                    "wrong",
                    api.createUser().token(),
                    api.admin().token(),
                    api.createApiKey(name, Right.READ, Right.WRITE),
                    api.createApiKey(name + "m", Right.MANAGE))
                .map(key -> new ScimClient(scim.server(), key).get("/Users").status()))
        .containsExactly(401, 403, 403, 403, 200);
  }

  @Test
  void shouldDescribeItself() {
    assertThat(scim.get("/ServiceProviderConfig").json().at("/patch/supported").asBoolean())
        .isTrue();
    assertThat(scim.get("/ResourceTypes").fieldValues("Resources", "endpoint"))
        .containsExactly("/Users", "/Groups");
    assertThat(scim.get("/Schemas").json().get("Resources")).hasSize(3);
    assertThat(scim.get("/Schemas/" + ENTERPRISE).fieldValues("attributes", "name"))
        .contains("department");
  }
}
