package io.kodama.feature.ldap;

import com.unboundid.ldap.sdk.Entry;
import com.unboundid.ldap.sdk.RDN;
import io.kodama.local.ClusterComponent;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Samba as an Active Directory domain controller that serves only LDAP. Its ports are fixed, so it
 * gets its own loopback address.
 */
final class SambaDomain extends TestDirectory {
  final String address;

  SambaDomain(Path folder) throws Exception {
    super(folder);
    int unique = ClusterComponent.freePort(); // reserved across processes
    address = "127.%d.%d.2".formatted(unique / 256, unique % 256);
    TestAuthority.issue(folder, "dc.example.test");
    for (String name : List.of("etc", "private", "lock", "state", "cache")) {
      Files.createDirectory(folder.resolve(name));
    }
    Path file =
        Files.writeString(
            folder.resolve("etc/smb.conf"),
"""
[global]
netbios name = DC
realm = EXAMPLE.TEST
workgroup = EXAMPLE
server role = active directory domain controller
server services = ldap
interfaces = %2$s/8
bind interfaces only = yes
private dir = %1$s/private
lock directory = %1$s/lock
state directory = %1$s/state
cache directory = %1$s/cache
binddns dir = %1$s/dns
pid directory = %1$s
ncalrpc dir = %1$s/rpc
log file = %1$s/log
vfs objects = dfs_samba4 acl_xattr xattr_tdb
xattr_tdb:file = %1$s/xattr.tdb
tls cafile = %1$s/ca.pem
tls certfile = %1$s/cert.pem
tls keyfile = %1$s/key.pem
[sysvol]
path = %1$s/sysvol
[netlogon]
path = %1$s/sysvol/scripts
"""
                .formatted(folder, address));
    run(
        "samba-tool",
        "domain",
        "provision",
        "--configfile=" + file,
        "--targetdir=" + folder,
        "--realm=EXAMPLE.TEST",
        "--domain=EXAMPLE",
        "--host-name=dc",
        "--host-ip=" + address,
        "--dns-backend=NONE",
        "--adminpass=" + ADMIN_PASSWORD);
    serve(
        "Administrator@example.test",
        "samba",
        "--interactive",
        "--model=single",
        "--configfile=" + file);
    addUser("kodama", "Kodama");
  }

  @Override
  Map<String, String> connectionSettings() {
    return Map.of(
        "ldap.type", "ad", "ldap.url", "ldaps://" + address, "ldap.bind-dn", "kodama@example.test");
  }

  /** Adds an enabled user, and returns its DN. */
  String addUser(String login, String name) throws Exception {
    Entry entry =
        new Entry(
            "dn: " + dn(name),
            "objectClass: user",
            "sAMAccountName: " + login,
            "userPrincipalName: " + login + "@example.test",
            "userAccountControl: 512");
    entry.addAttribute("unicodePwd", ('"' + PASSWORD + '"').getBytes(StandardCharsets.UTF_16LE));
    admin.add(entry);
    return entry.getDN();
  }

  String addGroup(String name, String... members) throws Exception {
    admin.add("dn: " + dn(name), "objectClass: group");
    set(dn(name), "member", members);
    return dn(name);
  }

  private static String dn(String name) {
    return new RDN("cn", name).toMinimallyEncodedString() + ",cn=Users," + BASE;
  }
}
