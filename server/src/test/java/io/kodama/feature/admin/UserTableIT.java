package io.kodama.feature.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.platform.db.Sql;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the filters, the sorting and the bulk actions of the user list. */
class UserTableIT {

  private final ApiFixture api = ApiFixture.shared();
  private final String team = UUID.randomUUID().toString();
  private final ApiUser cai = named("çai", api.createUser());
  private final ApiUser ann = named("ann", api.registerUser());
  private final ApiUser bob = named("Bob", api.createGuest());

  private ApiUser named(String name, ApiUser user) {
    api.updateUser(user, "display_name", name + " " + team);
    return user;
  }

  /** Reads pages of one user, so that every order also tests its cursor. */
  private void assertListed(String parameters, ApiUser... expected) {
    String path = "/admin/users?limit=1&query=" + team + "&" + parameters;
    TestResponse page = api.admin().get(path);
    assertThat(page.json().get("total").intValue()).as(parameters).isEqualTo(expected.length);
    List<String> ids = new ArrayList<>(page.fieldValues("users", "user_id"));
    while (page.json().has("next_cursor")) {
      page = api.admin().get(path + "&cursor=" + page.text("next_cursor"));
      ids.addAll(page.fieldValues("users", "user_id"));
    }
    assertThat(ids).as(parameters).isEqualTo(ids(expected));
  }

  private static List<String> ids(ApiUser... users) {
    return Stream.of(users).map(ApiUser::id).toList();
  }

  private static TestResponse apply(ApiUser caller, String action, ApiUser... users) {
    return caller.post("/admin/user-actions", Map.of("action", action, "user_ids", ids(users)));
  }

  private static TestResponse setRole(ApiUser caller, String role, ApiUser... users) {
    return caller.post(
        "/admin/user-actions", Map.of("action", "set_role", "role", role, "user_ids", ids(users)));
  }

  private static List<String> codes(TestResponse response) {
    List<String> codes = new ArrayList<>();
    response.json().get("results").forEach(result -> codes.add(result.path("code").asText("ok")));
    return codes;
  }

  @Test
  void shouldSortAccentedNamesWithTheirBaseLetter() {
    assertListed("sort=name", named("Émile", ann), named("Łucja", bob), named("Zoe", cai));
  }

  @Test
  void shouldFilterAndSort() {
    api.updateUser(cai, "deactivated", true);
    api.database
        .write(
            Sql.parse(
                """
    WITH totp AS (INSERT INTO second_steps VALUES (:ann, 'secret', 0, now()))
    INSERT INTO identities (identity_id, issuer, subject, user_id, provider, label, created_at, last_used_at)
    VALUES (:cai, 'https://idp.example', :team, :cai, 'idp', '', now(), now())"""))
        .set("ann", ann.userId())
        .set("cai", cai.userId())
        .set("team", team)
        .update();

    assertListed("sort=created", bob, ann, cai);
    assertListed("order=asc", cai, ann, bob);
    assertListed("sort=name", ann, bob, cai);
    assertListed("sort=name&order=desc", cai, bob, ann);
    assertListed("sort=last_seen", ann, bob, cai);
    assertListed("sort=role", cai, ann, bob);
    assertListed("sort=status", ann, bob, cai);
    assertListed("sort=two_factor", cai, bob, ann);
    assertListed("sort=source", ann, bob, cai);
    assertListed("role=guest", bob);
    assertListed("role=admin");
    assertListed("role=member&status=active", ann);
    assertListed("two_factor=true", ann);
    assertListed("two_factor=false&source=local", bob);
    assertListed("source=sso", cai);
    assertListed("active_since=2020-01-01T00:00:00Z", ann);
    assertListed("inactive_since=2020-01-01T00:00:00Z", bob, cai);
    for (String invalid :
        List.of("role=x", "sort=", "two_factor=1", "active_since=x", "cursor=1.!", "cursor=.")) {
      assertThat(api.admin().get("/admin/users?" + invalid).status()).as(invalid).isEqualTo(422);
    }
  }

  @Test
  void shouldReportEachResultAndSpareTheCaller() {
    ApiUser admin = api.admin();
    assertThat(codes(apply(admin, "delete", cai, admin))).containsExactly("ok", "not_allowed");
    assertThat(codes(apply(admin, "sign_out", cai, bob))).containsExactly("not_found", "ok");
    assertThat(bob.get("/users/me").status()).isEqualTo(401);

    assertThat(codes(apply(admin, "deactivate", admin, ann, cai, ann)))
        .containsExactly("not_allowed", "ok", "not_found");

    assertThat(ann.get("/users/me").status()).isEqualTo(401);
    assertThat(admin.get("/admin/audit?action=user_deactivated").fieldValues("entries", "target"))
        .containsOnlyOnce(ann.id());
    apply(admin, "reactivate", ann);
    assertListed("status=active", bob, ann);
    assertThat(apply(admin, "deactivate").status()).isEqualTo(422);
    assertThat(apply(admin, "set_role", ann).status()).isEqualTo(422);
  }

  @Test
  void shouldLimitUserManagers() {
    assertThat(codes(setRole(api.admin(), "user_manager", ann, bob))).containsExactly("ok", "ok");
    assertListed("role=user_manager", bob, ann);

    assertThat(setRole(ann, "admin", cai).status()).isEqualTo(403);
    assertThat(apply(ann, "delete", cai).status()).isEqualTo(403);
    for (String action : List.of("sign_out", "deactivate", "reactivate")) {
      assertThat(codes(apply(ann, action, api.admin(), bob, cai)))
          .containsExactly("not_allowed", "not_allowed", "ok");
    }
    setRole(api.admin(), "member", ann, bob);
    assertThat(apply(ann, "deactivate", cai).status()).isEqualTo(403);
  }
}
