package io.kodama.feature.ldap;

import static io.kodama.feature.ldap.TestDirectory.BASE;
import static io.kodama.feature.ldap.TestDirectory.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import com.unboundid.ldap.sdk.LDAPConnection;
import io.kodama.local.ClusterComponent;
import io.kodama.platform.outbound.ConnectionReport;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests TLS, failover and the explanations of the connection test against OpenLDAP. */
@Tag("system")
@Requires(Program.SLAPD)
class ConnectionCheckIT {
  @TempDir private static Path folder;
  @AutoClose private static Slapd ldap;

  @BeforeAll
  static void start() throws Exception {
    ldap = new Slapd(folder);
    ldap.addGroup(
        "Staff", ldap.addUser("ann"), ldap.addUser("bob"), ldap.addUser("cy"), ldap.addUser("di"));
  }

  static void assertFails(LdapConfig config, String step, String advice) {
    ConnectionReport result = ConnectionCheck.run(config, Instant.now());
    assertThat(result.ok()).isFalse();
    assertThat(result.steps())
        .filteredOn(each -> !each.ok())
        .singleElement()
        .asString()
        .contains("name=" + step, advice)
        .doesNotContain(PASSWORD);
  }

  private static List<String> urls(Slapd server) {
    return List.of("ldap://localhost:" + server.port, "ldaps://localhost:" + server.tlsPort);
  }

  @Test
  void shouldTrustOnlyTheConfiguredAuthority() {
    for (String url : urls(ldap)) {
      assertThat(ConnectionCheck.run(ldap.config("ldap.url", url), Instant.now()).steps())
          .hasSize(5)
          .allMatch(ConnectionReport.StepResult::ok)
          .asString()
          .contains("Users found: 4");
      assertFails(ldap.config("ldap.url", url, "ldap.ca-file", ""), "tls", "ldap.ca-file");
    }
  }

  @Test
  void shouldVerifyHostName(@TempDir Path otherFolder) throws Exception {
    try (Slapd other = new Slapd(otherFolder, "other.example.test")) {
      for (String url : urls(other)) {
        assertFails(other.config("ldap.url", url), "tls", "host name localhost");
      }
    }
  }

  @Test
  void shouldPresentClientCertificate(@TempDir Path otherFolder) throws Exception {
    try (Slapd other = new Slapd(otherFolder, "localhost", true)) {
      other.addGroup("Staff", other.addUser("ann"));
      for (String url : urls(other)) {
        assertThat(ConnectionCheck.run(other.config("ldap.url", url), Instant.now()).ok()).isTrue();
        LdapConfig without =
            other.config("ldap.url", url, "ldap.client-certificate", "", "ldap.client-key", "");
        assertThat(ConnectionCheck.run(without, Instant.now()).steps().getLast().detail())
            .contains("ldap.client-certificate");
      }
    }
  }

  @Test
  void shouldExplainWrongSettings() {
    assertFails(
        ldap.config("ldap.groups.base-dn", "ou=wrong," + BASE), "groups", "ldap.groups.base-dn");
    assertFails(ldap.config("ldap.url", "ldaps://localhost:" + ldap.port), "tls", "StartTLS port");
    assertFails(
        ldap.config("ldap.url", "ldap://localhost:" + ldap.tlsPort), "tls", "StartTLS port");
    assertFails(ldap.config("ldap.start-tls", "false"), "bind", "requires encryption");
    assertFails(ldap.config("ldap.bind-password", "wrong"), "bind", "ldap.bind-password");
    assertFails(ldap.config("ldap.base-dn", "dc=wrong"), "users", "does not exist");
    assertFails(ldap.config("ldap.type", "ad"), "users", "ldap.type");
    assertFails(
        ldap.config("ldap.users.login-attribute", "title"), "users", "ldap.users.login-attribute");
    assertFails(ldap.config("ldap.bind-dn", "uid=ann," + BASE), "users", "size.prtotal");
    assertFails(ldap.config("ldap.groups.filter", "(cn=none)"), "groups", "ldap.groups.filter");
  }

  @Test
  void shouldFailOverButReportTheDeadReplica() throws Exception {
    LdapConfig config =
        ldap.config(
            "ldap.url",
            "ldap://127.0.0.1:" + ClusterComponent.freePort() + "," + urls(ldap).getFirst());
    try (LDAPConnection connection = new LdapConnector(config.server()).open()) {
      assertThat(connection.getConnectedPort()).isEqualTo(ldap.port);
    }
    assertFails(config, "connect", "firewall");
  }

  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void shouldTimeOutIfServerNeverResponds() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      for (String scheme : List.of("ldap", "ldaps")) {
        LdapConfig config =
            ldap.config(
                "ldap.url",
                scheme + "://localhost:" + silent.getLocalPort(),
                "ldap.timeout",
                "200ms");
        assertThat(ConnectionCheck.run(config, Instant.now()).ok()).isFalse();
      }
    }
  }
}
