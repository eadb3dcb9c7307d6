package io.kodama.feature.ldap;

import static io.kodama.feature.ldap.TestDirectory.BASE;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.room.DefaultChannels;
import io.kodama.core.room.PostgresRoomStore;
import io.kodama.core.store.Actor;
import io.kodama.core.store.ProfileDetails;
import io.kodama.core.store.ProfileField;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.core.user.DeactivationSource;
import io.kodama.core.user.ProfileStore;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.feature.groups.GroupStore;
import io.kodama.feature.ldap.SyncReport.GroupCounts;
import io.kodama.feature.ldap.SyncReport.State;
import io.kodama.feature.ldap.SyncReport.UserCounts;
import io.kodama.feature.users.UserAdminStore;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.jobs.TestJobs;
import io.kodama.platform.telemetry.Metrics;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the sync from OpenLDAP to PostgreSQL. */
@Tag("system")
@Requires(Program.SLAPD)
class DirectorySyncIT {
  private static final DirectorySync.Options NORMAL =
      new DirectorySync.Options(false, false, Actor.OPERATOR);

  @TempDir private Path folder;
  @AutoClose private Slapd ldap;
  @AutoClose private final ChatDatabase database = TestPostgres.migrated();
  private final LongSupplier ids = new AtomicLong()::incrementAndGet;
  private final SyncStateStore state = new SyncStateStore(database);
  private Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);

  @BeforeEach
  void start() throws Exception {
    ldap = new Slapd(folder);
    addLocal("root", "root@example.test");
    update("root", "is_admin = true");
  }

  @Test
  void shouldAddNewAccountsToDefaultChannels() throws Exception {
    RoomId channel = new RoomId(ids.getAsLong());
    PostgresRoomStore rooms = new PostgresRoomStore(database);
    rooms.create(new RoomStore.NewRoom(channel, RoomType.CHANNEL, "all", null, List.of(), now));
    new DefaultChannels(database).replace(Set.of(channel), now);
    ldap.addUser("ann");
    ldap.addUser("bob");

    sync();

    assertThat(rooms.find(channel).orElseThrow().membersCount()).isEqualTo(2);
  }

  @Test
  void shouldSyncProfileFields() throws Exception {
    String ann =
        ldap.addUser(
            "ann",
            "title: Buyer",
            "departmentNumber: 購買部",
            "telephoneNumber: +81 3 5550",
            "ou: Tokyo");
    sync();
    UserId user = new LdapAccountStore(database).findByUsername("ann").orElseThrow().id();
    ProfileStore profiles = new ProfileStore(database);
    assertThat(profiles.getProfile(user).details())
        .isEqualTo(
            ProfileDetails.EMPTY.sync(
                ProfileDetails.Source.LDAP,
                Map.of(
                    ProfileField.JOB_TITLE,
                    "Buyer",
                    ProfileField.DEPARTMENT,
                    "購買部",
                    ProfileField.PHONE,
                    "+81 3 5550")));
    assertThat(sync().changes()).isEmpty();

    ldap.set(ann, "title");
    sync("ldap.users.department-attribute", "ou", "ldap.users.phone-attribute", "none");
    assertThat(profiles.getProfile(user).details())
        .isEqualTo(
            ProfileDetails.EMPTY.sync(
                ProfileDetails.Source.LDAP, Map.of(ProfileField.DEPARTMENT, "Tokyo")));

    profiles.fillDetails(Map.of(user, Map.of(ProfileField.JOB_TITLE, "Own")));
    sync();
    assertThat(profiles.getProfile(user).details().text(ProfileField.JOB_TITLE)).isEqualTo("Own");
  }

  @Test
  void shouldCreateOnlySelectedGroupsAndKeepExistingOnesInSync() throws Exception {
    String ann = ldap.addUser("ann");
    String sales = ldap.addGroup("Sales", ann);
    ldap.addGroup("Layoffs", ann);
    assertThat(sync("ldap.groups.base-dn", "").groups()).isEqualTo(new GroupCounts(0, 0, 0));

    sync("ldap.groups.filter", "(cn=Sales)");
    ldap.admin.modifyDN(sales, "cn=Trade", true);
    sync("ldap.groups.base-dn", "");

    assertThat(memberships()).containsExactly("Trade ann");
  }

  @Test
  void shouldResolveNestedCyclicAndPosixGroups() throws Exception {
    String ann = ldap.addUser("ann");
    String bob = ldap.addUser("bob");
    String inner =
        ldap.addGroup(
            "Inner", ann.toUpperCase(Locale.ROOT), "cn=Outer," + BASE, "uid=gone," + BASE);
    ldap.addGroup("Outer", ldap.addGroup("Hidden", inner), bob);
    ldap.add("開発", "objectClass: posixGroup", "gidNumber: 7", "memberUid: bob");
    ldap.add("Unique", "objectClass: groupOfUniqueNames", "uniqueMember: " + ann + "#'01'B");
    String filter = "(|(cn=Outer)(cn=Inner)(cn=Unique)(gidNumber=7))";

    assertThat(sync("ldap.groups.filter", filter).groups()).isEqualTo(new GroupCounts(4, 0, 0));
    assertThat(memberships())
        .containsExactlyInAnyOrder(
            "Inner ann", "Inner bob", "Outer ann", "Outer bob", "開発 bob", "Unique ann");

    ldap.admin.delete(inner);
    ldap.admin.modifyDN("cn=開発," + BASE, "cn=Dev", true);
    assertThat(sync("ldap.groups.filter", filter).groups()).isEqualTo(new GroupCounts(0, 2, 1));
    assertThat(memberships()).containsExactlyInAnyOrder("Outer bob", "Dev bob", "Unique ann");
  }

  @Test
  void shouldReportBadEntriesAndWriteOnlyItsReportWithoutChanges() throws Exception {
    ldap.addGroup(
        "ann",
        ldap.addUser("ann", "mail: shared@example.test"),
        ldap.addUser("Борис", "mail: SHARED@example.test"),
        ldap.addUser("🌸", "displayName: " + "長".repeat(200)),
        ldap.addUser("here", "mail: not an address"));
    ldap.add("No login", "objectClass: inetOrgPerson", "sn: x");
    ldap.add("Second Ann", "objectClass: inetOrgPerson", "sn: x", "uid: ann");
    ldap.add(
        "Branch",
        "objectClass: referral",
        "objectClass: extensibleObject",
        "ref: ldap://localhost:" + ldap.port + "/dc=branch");
    List<String> empty = rowVersions();
    SyncReport preview =
        synchronizer().run(new DirectorySync.Options(true, false, Actor.OPERATOR)).orElseThrow();
    assertThat(rowVersions()).isEqualTo(empty);

    SyncReport report = sync();
    assertThat(report).isEqualTo(preview);
    assertThat(activeUsers())
        .containsExactlyInAnyOrder("root", "ann", "ann-2", "Борис", "user", "here-2");
    assertThat(report.problems())
        .hasSize(7)
        .asString()
        .contains("same email", "same login", "uid is missing", "address is invalid", "referral");

    List<String> synced = rowVersions();
    assertThat(sync())
        .returns(State.DONE, SyncReport::state)
        .returns(List.of(), SyncReport::changes);
    assertThat(rowVersions()).isEqualTo(synced).isNotEqualTo(empty);
    assertThat(query("SELECT action FROM audit_log")).containsOnlyOnce("directory_synced");
  }

  @Test
  void shouldIdentifyUsersByUuidAndReactivateOnlyWhatItDeactivated() throws Exception {
    for (String login : List.of("renamed", "replaced", "back", "expired", "suspended")) {
      ldap.addUser(login);
    }
    sync();
    update("suspended", "deactivated = true");
    update("expired", "is_guest = true, expires_at = 'epoch'");
    ldap.admin.modifyDN("uid=renamed," + BASE, "uid=married", true);
    ldap.admin.delete("uid=replaced," + BASE);
    ldap.addUser("replaced");

    assertThat(sync("ldap.users.filter", "(|(uid=married)(uid=replaced))").users())
        .isEqualTo(new UserCounts(1, 1, 3, 0));
    assertThat(sync().changes()).containsExactly("Reactivate user back");
    assertThat(activeUsers()).containsExactlyInAnyOrder("root", "married", "replaced-2", "back");
  }

  @Test
  void shouldAddAndRemoveOnlyItsOwnSourceOfADeactivation() throws Exception {
    for (String login : List.of("stays", "before", "after", "back")) {
      ldap.addUser(login);
    }
    sync();
    setDeactivated("before", DeactivationSource.USER_MANAGER, true);
    sync("ldap.users.filter", "(uid=stays)");
    setDeactivated("after", DeactivationSource.ADMIN, true);
    setDeactivated("before", DeactivationSource.USER_MANAGER, false);
    assertThat(activeUsers()).containsExactlyInAnyOrder("root", "stays");
    String epoch = "SELECT credential_epoch FROM users WHERE username = 'back'";
    List<String> whileDeactivated = query(epoch);

    assertThat(sync().users()).isEqualTo(new UserCounts(0, 0, 0, 1));
    assertThat(query("SELECT username || deactivated_by::text FROM users WHERE deactivated"))
        .containsExactlyInAnyOrder("before{user_manager}", "after{admin}");
    assertThat(query(epoch)).as("revokes tokens issued meanwhile").isNotEqualTo(whileDeactivated);
  }

  private void setDeactivated(String username, DeactivationSource party, boolean deactivated) {
    UserId user = new UserStore(database).findCredentials(username).orElseThrow().user().userId();
    new UserAdminStore(database)
        .update(user, UserAdminStore.Update.ofDeactivated(party, deactivated), Actor.OPERATOR, now);
  }

  @Test
  void shouldStopAtEmptyOrPartialResults() throws Exception {
    String[] members = new String[8];
    for (int i = 0; i < members.length; i++) {
      members[i] = ldap.addUser("user" + i);
    }
    String group = ldap.addGroup("Staff", members);
    sync();

    assertThat(sync("ldap.bind-dn", "", "ldap.bind-password", "").error()).contains("size limit");
    assertThat(
            sync("ldap.users.filter", "(uid=none)", "ldap.sync.max-removal-percent", "100").error())
        .contains("8 of 8 users");
    assertThat(sync("ldap.users.filter", "(uid=user1)").error()).contains("7 of 8 users");
    assertThat(sync("ldap.groups.filter", "(cn=none)").error()).contains("1 of 1 groups");
    ldap.set(group, "member", BASE);
    assertThat(sync().error()).contains("8 of 8 group memberships");
    assertThat(activeUsers()).hasSize(9);
    assertThat(memberships()).hasSize(8);
    assertThat(query("SELECT action FROM audit_log")).containsOnlyOnce("directory_sync_stopped");
    try (Metrics metrics = new Metrics()) {
      SyncScheduler scheduler = scheduler();
      SyncScheduler.register(metrics, () -> Optional.of(scheduler));
      scheduler.runOnce(TestJobs.unguarded());
      assertThat(metrics.scrape())
          .contains("kodama_ldap_sync_stopped 1", "kodama_ldap_sync_failed 0");
    }

    update("root", "is_admin = false");
    assertThat(sync().error()).contains("no administrator");
    update("user3", "is_admin = true");
    SyncReport forced =
        synchronizer("ldap.users.filter", "(uid=none)")
            .run(new DirectorySync.Options(false, true, Actor.OPERATOR))
            .orElseThrow();
    assertThat(forced.problems()).singleElement().asString().contains("last administrator");
    assertThat(activeUsers()).containsExactlyInAnyOrder("root", "user3");
  }

  @Test
  void shouldLinkOnlyOnRequestAndOnlyUnambiguousMatches() throws Exception {
    addLocal("annie", "Ann@example.test");
    addLocal("bob", "another.bob@example.test");
    addLocal("shared", "shared@example.test");
    ldap.addUser("ann", "mail: ann@example.test");
    ldap.addUser("bob", "mail: bob@example.test");
    ldap.addUser("one", "mail: shared@example.test");
    ldap.addUser("two", "mail: shared@example.test");
    ldap.addUser("eve", "mail: root@example.test");

    assertThat(sync().changes()).containsExactly("Create user bob");
    assertThat(sync("ldap.users.link-by", "email").changes())
        .containsExactly("Link user annie to the login ann");
    assertThat(sync().changes()).isEmpty();
    assertThat(query("SELECT username FROM users JOIN ldap_users USING (user_id)"))
        .containsExactlyInAnyOrder("annie", "bob-2");
  }

  @Test
  void shouldSyncInOneProcessPerIntervalAndTakeOverExpiredLease() throws Exception {
    scheduler().runOnce(TestJobs.unguarded());
    ldap.addUser("ann");
    scheduler().runOnce(TestJobs.unguarded());
    assertThat(state.acquire(now.minusSeconds(1))).isEmpty();
    now = now.plus(Duration.ofMinutes(15));
    String stalled = state.acquire(null).orElseThrow();
    scheduler().runOnce(TestJobs.unguarded());
    assertThat(scheduler().start(NORMAL)).isFalse();
    assertThat(activeUsers()).containsExactly("root");

    query("UPDATE ldap_sync SET lease_until = 'epoch' RETURNING 1");
    scheduler().runOnce(TestJobs.unguarded());
    ldap.addUser("bob");
    assertThat(synchronizer().run(stalled, NORMAL).state()).isEqualTo(State.FAILED);
    assertThat(state.find().lastSync().state()).isEqualTo(State.DONE);
    assertThat(activeUsers()).containsExactlyInAnyOrder("root", "ann");

    state.requestSync();
    scheduler().runOnce(TestJobs.unguarded());
    assertThat(activeUsers()).contains("bob");
  }

  @Test
  void shouldFollowRenamesInAnyOrder() throws Exception {
    for (String login : List.of("lee2", "lee", "x", "y", "maiden")) {
      ldap.addUser(login);
    }
    sync();
    for (String move : List.of("lee lee-old", "lee2 lee", "x z", "y x", "z y", "maiden married")) {
      String[] names = move.split(" ", 2);
      ldap.admin.modifyDN(
          "uid=" + names[0] + "," + BASE, "uid=" + names[1], !names[0].equals("maiden"));
    }
    sync();

    assertThat(query("SELECT display_name || ' ' || username FROM users"))
        .containsExactlyInAnyOrder(
            "root root", "lee lee-old", "lee2 lee", "x y", "y x", "maiden married");
    assertThat(query("SELECT username_key FROM former_usernames"))
        .containsExactlyInAnyOrder("lee2", "maiden");
  }

  @Test
  void shouldReadIrregularEntries() throws Exception {
    String ann = ldap.addUser("ann", "mail: ann@example.test", "mail: alias@example.test");
    String bob = ldap.addUser("bob", "mail: bob@example.test");
    String locked =
        ldap.add(
            "Old Ann", "objectClass: inetOrgPerson", "sn: x", "uid: ann", "mail: ann@example.test");
    ldap.set(locked, "pwdAccountLockedTime", "000001010000Z");
    ldap.add("Staff", "objectClass: posixGroup", "gidNumber: 7", "memberUid: ann");
    sync("ldap.users.login-attribute", "mail");
    assertThat(memberships()).containsExactly("Staff ann");
    DirectoryReader reader = new DirectoryReader(ldap.admin, ldap.config(), now, _ -> {});
    assertThat(reader.findByLogin("ann").map(DirectoryUser::dn)).contains(ann);
    assertThat(reader.findByLogin("ann@example.test").map(DirectoryUser::dn)).contains(ann);

    ldap.set(ann, "mail");
    sync();
    assertThat(query("SELECT username FROM users WHERE email IS NULL")).containsExactly("ann");
    update("ann", "email = 'local@example.test'");
    assertThat(sync().changes()).isEmpty();
    ldap.set(bob, "mail", "local@example.test");
    sync();
    assertThat(query("SELECT username FROM users WHERE email = 'local@example.test'"))
        .containsExactly("bob");

    ldap.set(ann, "pwdEndTime", "29990101000000Z");
    ldap.set(bob, "pwdEndTime", "20200101000000Z");
    assertThat(sync().changes()).containsExactly("Deactivate user bob");

    addLocal("ceo", "intern@example.test");
    update("ceo", "self_renamed = true");
    ldap.addUser("ceo");
    assertThat(sync("ldap.users.link-by", "username").changes()).isEmpty();
  }

  @Test
  void shouldRelinkEntriesWithNewIdentifiers() throws Exception {
    String ann = ldap.addUser("ann", "mail: ann@example.test");
    String boss = ldap.addUser("boss", "mail: boss@example.test");
    ldap.addGroup("Staff", ann);
    sync();
    update("boss", "is_admin = true");
    ldap.admin.delete(ann);
    ldap.admin.delete(boss);
    ldap.admin.delete("cn=Staff," + BASE);
    ldap.addGroup("Staff", ann);
    ldap.addUser("ann", "mail: ann@example.test");
    ldap.addUser("boss", "mail: boss@example.test");

    SyncReport report = sync("ldap.users.relink-by", "email");
    assertThat(report.changes())
        .containsExactly("Deactivate user boss", "Relink user ann to " + ann);
    assertThat(report.problems()).singleElement().asString().contains("administrator");
    update("boss", "is_admin = false");
    sync("ldap.users.relink-by", "username");

    assertThat(sync().changes()).isEmpty();
    assertThat(activeUsers()).containsExactlyInAnyOrder("root", "ann", "boss");
    assertThat(memberships()).containsExactly("Staff ann");
  }

  private DirectorySync synchronizer(String... settings) {
    return new DirectorySync(
        ldap.config(settings),
        database,
        new GroupStore(database),
        ids,
        () -> now,
        TestJobs.manual(() -> now));
  }

  private SyncScheduler scheduler() {
    return new SyncScheduler(synchronizer(), state, Duration.ofMinutes(15), () -> now);
  }

  private SyncReport sync(String... settings) {
    return synchronizer(settings).run(NORMAL).orElseThrow();
  }

  private void addLocal(String username, String email) {
    new UserStore(database)
        .createAll(
            List.of(new NewUser(new UserId(ids.getAsLong()), username, username, null, now)));
    update(username, "email = '" + email + "'");
  }

  private void update(String username, String assignments) {
    query("UPDATE users SET %s WHERE username = '%s' RETURNING 1".formatted(assignments, username));
  }

  private List<String> activeUsers() {
    return query("SELECT username FROM users WHERE NOT deactivated");
  }

  private List<String> memberships() {
    return query(
        "SELECT g.name || ' ' || username FROM user_groups g JOIN group_members USING (group_id) JOIN users USING (user_id)");
  }

  /** Returns the version of every row except the report's. Even a row lock changes a version. */
  private List<String> rowVersions() {
    return query(
            "SELECT tablename FROM pg_tables WHERE schemaname = current_schema() AND tablename <> 'ldap_sync'")
        .stream()
        .flatMap(
            table ->
                query("SELECT concat_ws(' ', tableoid::regclass, ctid, xmin, xmax) FROM " + table)
                    .stream())
        .sorted()
        .toList();
  }

  private List<String> query(String sql) {
    return database.autocommit(
        "test query",
        connection -> {
          try (var statement = connection.createStatement();
              var rows = statement.executeQuery(sql)) {
            List<String> values = new ArrayList<>();
            while (rows.next()) {
              values.add(rows.getString(1));
            }
            return values;
          }
        });
  }
}
