package io.kodama.feature.ldap;

import static io.kodama.feature.ldap.TestDirectory.BASE;
import static io.kodama.feature.ldap.TestDirectory.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import com.unboundid.ldap.sdk.SearchScope;
import io.kodama.app.api.ApiUser;
import io.kodama.feature.ldap.SyncReport.UserCounts;
import io.kodama.platform.outbound.ConnectionReport;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a whole server against Samba as Active Directory. */
@Tag("system")
@Requires(Program.SAMBA)
class ActiveDirectoryIT {
  @TempDir private static Path folder;
  @TempDir private static Path data;
  @AutoClose private static SambaDomain domain;
  @AutoClose private static LdapServerFixture kodama;

  @BeforeAll
  static void start() throws Exception {
    domain = new SambaDomain(folder);
    domain.addGroup("Empty");
    kodama = new LdapServerFixture(data, domain.settings("http.trusted-proxies", "127.0.0.1"));
  }

  @Test
  void shouldSignInWithEachFormOfLoginAndKeepIdentityAfterMove() throws Exception {
    String dn = domain.addUser("sato", "佐藤, さくら");
    ApiUser user = kodama.signIn("EXAMPLE\\sato");
    assertThat(user.get("/users/me").text("display_name")).isEqualTo("佐藤, さくら");
    assertThat(kodama.signIn("sato@example.test").id()).isEqualTo(user.id());
    assertThat(kodama.login("sato", "").status()).isEqualTo(401);
    assertThat(kodama.login("sato", "wrong").status()).isEqualTo(401);

    domain.set(dn, "sAMAccountName", "suzuki");
    domain.admin.modifyDN(dn, "cn=Suzuki", true, BASE);
    assertThat(kodama.sync().changes()).contains("Rename user sato to suzuki");
    assertThat(kodama.signIn("suzuki").id()).isEqualTo(user.id());
    assertThat(user.post("/auth/two-factor", Map.of("password", PASSWORD)).status()).isEqualTo(200);
  }

  @Test
  void shouldReadRangedNestedGroupsAndDeactivateLeavers() throws Exception {
    String[] users = new String[8];
    for (int i = 0; i < users.length; i++) {
      users[i] = domain.addUser("user" + i, "Müller, " + i);
    }
    String inner = domain.addGroup("Inner");
    String exact = domain.addGroup("Two full ranges", Arrays.copyOf(users, 6));
    domain.set(inner, "member", exact, domain.addGroup("Outer", inner, users[6]));
    String large = domain.addGroup("Large", users);
    assertThat(
            domain.admin.getEntry(large, "member;range=0-2").getAttributeValues("member;range=0-2"))
        .hasSize(3);
    assertThat(domain.admin.search(BASE, SearchScope.SUB, "(cn=Large)").getSearchReferences())
        .isNotEmpty();

    assertThat(kodama.sync())
        .returns(null, SyncReport::error)
        .returns(List.of(), SyncReport::problems);
    assertThat(kodama.groupSizes())
        .isEqualTo(Map.of("Empty", 0, "Two full ranges", 6, "Inner", 7, "Outer", 7, "Large", 8));
    assertThat(kodama.root.get("/admin/users").fieldValues("users", "username"))
        .contains("user7")
        .doesNotContain("Administrator", "krbtgt", "Guest", "DC");
    assertThat(kodama.sync().changes()).isEmpty();

    LdapConfig nested =
        domain.config(
            "ldap.users.filter",
            "(&(objectCategory=person)(objectClass=user)(memberOf:1.2.840.113556.1.4.1941:="
                + inner
                + "))");
    assertThat(ConnectionCheck.run(nested, Instant.now()).toString()).contains("Users found: 7");

    domain.set(users[0], "userAccountControl", "514");
    domain.set(users[1], "accountExpires", "132223104000000000"); // 2020-01-01
    domain.admin.delete(users[2]);
    assertThat(kodama.sync().users()).isEqualTo(new UserCounts(0, 0, 3, 0));
    assertThat(kodama.groupSizes()).containsEntry("Large", 5);
    domain.set(users[0], "userAccountControl", "512");
    assertThat(kodama.sync().users()).isEqualTo(new UserCounts(0, 0, 0, 1));
  }

  @Test
  void shouldExplainConnectionProblems() {
    String plain = "ldap://" + domain.address;
    for (String url : List.of(plain, "ldaps://" + domain.address + ":3269")) {
      assertThat(ConnectionCheck.run(domain.config("ldap.url", url), Instant.now()).steps())
          .allMatch(ConnectionReport.StepResult::ok);
    }
    assertThat(kodama.root.post("/admin/ldap/test").json().get("ok").asBoolean()).isTrue();
    ConnectionCheckIT.assertFails(
        domain.config("ldap.url", plain, "ldap.start-tls", "false"), "bind", "requires encryption");
    ConnectionCheckIT.assertFails(
        domain.config("ldap.bind-dn", "", "ldap.bind-password", ""), "users", "Set ldap.bind-dn");
    ConnectionCheckIT.assertFails(domain.config("ldap.type", "openldap"), "users", "ldap.type");
  }
}
