package io.kodama.feature.ldap;

import com.unboundid.ldap.sdk.LDAPConnection;
import io.kodama.feature.ldap.DirectoryException.Step;
import io.kodama.feature.ldap.GroupTree.ResolvedGroup;
import io.kodama.platform.outbound.ConnectionReport;
import java.net.URI;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/**
 * Tests the settings against every replica, and explains the first step that fails. Writes nothing.
 */
public final class ConnectionCheck {

  private final LdapConfig config;
  private final Map<Step, String> details = new EnumMap<>(Step.class);

  private ConnectionCheck(LdapConfig config) {
    this.config = config;
  }

  /** Reads all users and groups as a sync does, so that it also detects size limits. Blocking. */
  public static ConnectionReport run(LdapConfig config, Instant now) {
    ConnectionCheck check = new ConnectionCheck(config);
    try {
      check.connectAndRead(now);
      return ConnectionReport.of(check.details, Step.GROUPS, true);
    } catch (DirectoryException e) {
      check.details.put(e.step(), e.explanation());
      return ConnectionReport.of(check.details, e.step(), false);
    }
  }

  private void connectAndRead(Instant now) throws DirectoryException {
    LdapConfig.Server server = config.server();
    LdapConnector connector = new LdapConnector(server);
    details.put(
        Step.TLS,
        server.urls().stream().allMatch(connector::isEncrypted)
            ? "The connection is encrypted, and the certificate is valid."
            : ConnectionReport.WARNING
                + "ldap.start-tls is false, so passwords are sent unencrypted.");
    details.put(
        Step.BIND,
        server.bindDn().isEmpty() ? "Searching anonymously." : "Bound as " + server.bindDn() + ".");
    StringJoiner reached = new StringJoiner(", ", "Connected to ", ".");
    for (URI url : server.urls()) {
      details.put(Step.CONNECT, reached.add(url.toString()).toString());
      connector.open(url).close();
    }
    try (LDAPConnection connection = connector.open()) {
      DirectoryReader reader = new DirectoryReader(connection, config, now, _ -> {});
      List<DirectoryUser> users = reader.users();
      details.put(Step.USERS, describeUsers(users));
      details.put(Step.GROUPS, describeGroups(reader.groups(users)));
    }
  }

  private String describeUsers(List<DirectoryUser> users) throws DirectoryException {
    LdapConfig.Users settings = config.users();
    if (users.isEmpty()) {
      throw new DirectoryException(
          Step.USERS,
          "No entry under %s matches %s. Check ldap.type, ldap.users.filter and the permissions of the service account."
              .formatted(settings.baseDn(), settings.filter()),
          null);
    }
    long incomplete = users.stream().filter(user -> !user.isComplete()).count();
    if (incomplete == users.size()) {
      throw new DirectoryException(
          Step.USERS,
          "No user has both %s and %s. Check ldap.type, ldap.users.login-attribute, ldap.id-attribute and the permissions of the service account."
              .formatted(settings.loginAttribute(), config.idAttribute()),
          null);
    }
    return "Users found: %d. Disabled: %d. Without a login or identifier: %d."
        .formatted(
            users.size(), users.stream().filter(user -> !user.enabled()).count(), incomplete);
  }

  private String describeGroups(List<ResolvedGroup> groups) throws DirectoryException {
    LdapConfig.Groups settings = config.groups().orElse(null);
    if (settings == null) {
      return "Group sync is disabled.";
    }
    if (groups.isEmpty()) {
      throw new DirectoryException(
          Step.GROUPS,
          "No entry under %s matches %s. Check ldap.groups.base-dn and ldap.groups.filter, or set ldap.groups.enabled to false."
              .formatted(settings.baseDn(), settings.filter()),
          null);
    }
    return "Groups found: %d. Without members: %d."
        .formatted(
            groups.size(), groups.stream().filter(group -> group.members().isEmpty()).count());
  }
}
