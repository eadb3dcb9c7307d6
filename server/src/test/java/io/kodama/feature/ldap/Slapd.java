package io.kodama.feature.ldap;

import com.unboundid.ldap.sdk.RDN;
import io.kodama.local.ClusterComponent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/**
 * OpenLDAP with StartTLS and LDAPS. Like Active Directory, it accepts a bind with an empty
 * password.
 */
final class Slapd extends TestDirectory {
  static final String SERVICE = "cn=kodama," + BASE;

  final int port = ClusterComponent.freePort();
  final int tlsPort = ClusterComponent.freePort();
  private final String clientCertificate;
  private final String clientKey;

  /** Starts an empty directory. */
  Slapd(Path folder) throws Exception {
    this(folder, "localhost");
  }

  Slapd(Path folder, String certifiedHost) throws Exception {
    this(folder, certifiedHost, false);
  }

  /** With {@code mutualTls}, clients must present the server's own certificate. */
  Slapd(Path folder, String certifiedHost, boolean mutualTls) throws Exception {
    super(folder);
    TestAuthority.issue(folder, certifiedHost);
    clientCertificate = mutualTls ? Files.readString(folder.resolve("cert.pem")) : "";
    clientKey = mutualTls ? Files.readString(folder.resolve("key.pem")) : "";
    Files.writeString(
        folder.resolve("slapd.conf"),
"""
include /etc/ldap/schema/core.schema
include /etc/ldap/schema/cosine.schema
include /etc/ldap/schema/nis.schema
include /etc/ldap/schema/inetorgperson.schema
moduleload back_mdb
moduleload ppolicy
loglevel 0
allow bind_anon_dn
security simple_bind=128
sizelimit 2
TLSCertificateFile cert.pem
TLSCertificateKeyFile key.pem
TLSCACertificateFile ca.pem
TLSVerifyClient %4$s
database mdb
directory .
dbnosync
maxsize 1073741824
suffix "%1$s"
rootdn "cn=admin,%1$s"
rootpw %2$s
limits dn.exact="%3$s" size=500 size.prtotal=unlimited
overlay ppolicy
"""
            .formatted(BASE, ADMIN_PASSWORD, SERVICE, mutualTls ? "demand" : "never"));
    start();
    admin.add("dn: " + BASE, "objectClass: domain", "dc: example");
    admin.add("dn: " + SERVICE, "objectClass: person", "sn: service", "userPassword: " + PASSWORD);
  }

  /** Starts the server again after {@link #close}. */
  void start() throws IOException {
    serve(
        "cn=admin," + BASE,
        "slapd",
        "-d",
        "none",
        "-f",
        "slapd.conf",
        "-h",
        "ldap://127.0.0.1:%d ldaps://127.0.0.1:%d".formatted(port, tlsPort));
  }

  @Override
  Map<String, String> connectionSettings() {
    return Map.of(
        "ldap.url",
        "ldap://localhost:" + port,
        "ldap.bind-dn",
        SERVICE,
        "ldap.client-certificate",
        clientCertificate,
        "ldap.client-key",
        clientKey);
  }

  /** Adds a user with further LDIF lines, and returns its DN. */
  String addUser(String login, String... lines) throws Exception {
    return add(
        new RDN("uid", login),
        Stream.concat(
            Stream.of(
                "objectClass: inetOrgPerson",
                "sn: Test",
                "cn: " + login,
                "userPassword: " + PASSWORD),
            Stream.of(lines)));
  }

  String addGroup(String name, String... members) throws Exception {
    return add(
        new RDN("cn", name),
        Stream.concat(
            Stream.of("objectClass: groupOfNames"), Stream.of(members).map(dn -> "member: " + dn)));
  }

  String add(String name, String... lines) throws Exception {
    return add(new RDN("cn", name), Stream.of(lines));
  }

  private String add(RDN name, Stream<String> lines) throws Exception {
    String dn = name + "," + BASE;
    admin.add(Stream.concat(Stream.of("dn: " + dn), lines).toArray(String[]::new));
    return dn;
  }
}
