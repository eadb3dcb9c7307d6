package io.kodama.feature.scim;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.auth.RevocationCache;
import io.kodama.core.room.DefaultChannels;
import io.kodama.core.store.Actor;
import io.kodama.core.store.ProfileDetails;
import io.kodama.core.store.ProfileField;
import io.kodama.core.user.AccountNames;
import io.kodama.core.user.DeactivationSource;
import io.kodama.core.user.ProfileDetailsStore;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.Usernames;
import io.kodama.feature.groups.Group;
import io.kodama.feature.groups.GroupStore;
import io.kodama.feature.search.SearchService.Page;
import io.kodama.feature.users.UserAdminStore;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.ReadBudget;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Accounts as SCIM users. */
record ScimUserStore(
    Database database,
    GroupStore groups,
    Supplier<ScimSettings> settings,
    RevocationCache revocations,
    LongSupplier ids,
    InstantSource clock)
    implements ScimStore {

  static final Sql ERASE_USER = Sql.of("erase_user");
  private static final Sql FIND_USERS = Sql.of("find_users");
  private static final Sql MATCH_USERS = Sql.of("match_users");
  private static final Sql LOCK_USER = Sql.of("lock_user");
  private static final Sql FIND_USER_NAME = Sql.of("find_user_name");

  private static final Sql SAVE_USER = Sql.of("save_user");
  private static final Sql MARK_DELETED = Sql.of("mark_deleted");
  private static final Sql LIST_GROUPS = Sql.of("list_groups");

  private static final int MAX_JSON_LENGTH = 16_000;

  @Override
  public ScimAttribute schema() {
    return ScimSchema.USER;
  }

  private record Matches(int total, List<Long> page) {}

  @Override
  public Page list(List<JsonNode> filter, int offset, int count) {
    List<JsonNode> active = filter.stream().filter(fragment -> fragment.has("active")).toList();
    List<JsonNode> stored = filter.stream().filter(fragment -> !fragment.has("active")).toList();
    Matches matches =
        database
            .query(MATCH_USERS)
            .set("first", stored.isEmpty() ? "{}" : stored.getFirst().toString())
            .setTexts("fragments", stored, JsonNode::toString)
            .setFlags("active", active, fragment -> fragment.path("active").asBoolean())
            .set("offset", offset)
            .set("count", count)
            .single(
                row -> new Matches(row.getInt(1), List.of((Long[]) row.getArray(2).getArray())));
    return new Page(matches.page(), matches.total());
  }

  @Override
  public List<ObjectNode> loadAll(List<Long> ids, ScimProjection projection) {
    return findAll(ids).stream().map(ScimUser::toResource).toList();
  }

  @Override
  public ObjectNode get(long id, ScimProjection projection) {
    return find(id).orElseThrow(ScimException::notFound).toResource();
  }

  Optional<ScimUser> find(long id) {
    return findAll(List.of(id)).stream().findFirst();
  }

  private List<ScimUser> findAll(List<Long> users) {
    return database
        .query(FIND_USERS)
        .setLongs("user_ids", users, id -> id)
        .all(
            row ->
                ReadBudget.charge(read(row), user -> ScimStore.estimateMemory(user.attributes())));
  }

  private static ScimUser lock(Connection connection, long id) throws SQLException {
    LOCK_USER.on(connection).set("user_id", id).run();
    return FIND_USERS
        .on(connection)
        .setLongs("user_ids", List.of(id), one -> one)
        .one(ScimUserStore::read)
        .orElseThrow(ScimException::notFound);
  }

  private static ScimUser read(ResultSet row) throws SQLException {
    String stored = row.getString("attributes");
    ObjectNode attributes = (ObjectNode) ScimJson.parse(stored == null ? "{}" : stored);
    if (stored == null) {
      attributes
          .put("userName", row.getString("username"))
          .put("displayName", row.getString("display_name"));
      if (row.getString("email") != null) {
        attributes
            .putArray("emails")
            .addObject()
            .put("type", "work")
            .put("value", row.getString("email"));
      }
    }
    return new ScimUser(
        new UserId(row.getLong("user_id")),
        row.getString("username"),
        attributes,
        stored != null,
        DeactivationSource.read(row),
        SqlValues.instantOrNull(row, "expires_at"),
        SqlValues.instant(row, "created_at"),
        SqlValues.instant(row, "modified_at"));
  }

  /** Adopts an existing account if {@link ScimAccountMatcher} finds one. */
  @Override
  public long create(ObjectNode resource, Actor by) {
    String userName = ScimJson.requireName(resource, "userName");
    return publish(
        database.transact(
            "create a SCIM user",
            connection -> {
              requireUnique(connection, userName, 0);
              ScimAccountMatcher matcher = new ScimAccountMatcher(connection, settings.get());
              Optional<Long> returning = matcher.findReturning(resource, userName);
              Optional<Long> existing =
                  returning.isPresent() ? returning : matcher.findLocal(resource, userName);
              if (returning.isPresent() && !resource.has("active")) {
                resource.put("active", true);
              }
              long id = existing.orElseGet(ids::getAsLong);
              Instant now = clock.instant();
              AuditLogWriter audit = new AuditLogWriter(connection, by, now);
              if (existing.isPresent()) {
                ERASE_USER.on(connection).set("user_id", id).update();
                audit.add(Action.USER_CHANGED, Long.toString(id), "scim");
              } else {
                String username =
                    Usernames.allocateForDirectory(connection, List.of(userName)).getFirst();
                String displayName = ScimUser.displayName(resource).orElse(username);
                UserStore.insertAll(
                    connection,
                    List.of(
                        new UserStore.NewUser(new UserId(id), username, displayName, null, now)));
                audit.add(Action.USER_CREATED, Long.toString(id));
              }
              Saved saved = save(connection, lock(connection, id), resource, by);
              if (existing.isEmpty()) {
                DefaultChannels.join(connection, List.of(new UserId(id)), audit, now);
              }
              return saved;
            }));
  }

  @Override
  public void update(long id, UnaryOperator<ObjectNode> edit, Actor by) {
    publish(
        database.transact(
            "change SCIM user " + id,
            connection -> {
              ScimUser user = lock(connection, id);
              ObjectNode resource =
                  edit.apply(user.toResource().put("active", user.activeAtProvider()));
              String userName = ScimJson.requireName(resource, "userName");
              if (!user.managed() || !userName.equals(user.userName())) {
                requireUnique(connection, userName, id);
              }
              if (user.needsNewUsername(userName)) {
                AccountNames before = AccountNames.lock(connection, user.id());
                Usernames.followLogins(connection, Map.of(user.id(), userName));
                String username = AccountNames.lock(connection, user.id()).username();
                new AuditLogWriter(connection, by, clock.instant())
                    .add(
                        before
                            .changes(connection, Action.USER_CHANGED)
                            .withDetail("username: " + username));
              }
              return save(connection, user, resource, by);
            }));
  }

  @Override
  public void delete(long id, Actor by) {
    publish(
        groups.change(
            by,
            clock.instant(),
            writer -> {
              Connection connection = writer.connection();
              ScimUser user = lock(connection, id);
              updateAccount(
                  connection,
                  user,
                  user.changesTo(user.toResource().put("active", false), clock.instant()),
                  by);
              syncProfile(connection, user, MissingNode.getInstance(), by);
              MARK_DELETED.on(connection).set("user_id", id).set("now", clock.instant()).update();
              for (long groupId :
                  LIST_GROUPS.on(connection).set("user_id", id).all(row -> row.getLong(1))) {
                Optional<Group> group = writer.lock(groupId);
                if (group.isPresent()) {
                  writer.removeMembers(group.get(), List.of(user.id()));
                }
              }
              return new Saved(id, user.active());
            }));
  }

  private static void requireUnique(Connection connection, String userName, long self)
      throws SQLException {
    Usernames.lock(connection);
    if (FIND_USER_NAME
        .on(connection)
        .set("user_name_key", SqlValues.nameKey(userName))
        .set("user_id", self)
        .exists()) {
      throw ScimException.uniqueness("Another user already has this userName.");
    }
  }

  private record Saved(long id, boolean statusChanged) {}

  /** Writes nothing if nothing changed. */
  private Saved save(Connection connection, ScimUser user, ObjectNode resource, Actor by)
      throws SQLException {
    Instant now = clock.instant();
    ObjectNode attributes = resource.deepCopy().remove(List.of("id", "active"));
    if (ScimJson.minLength(attributes) > MAX_JSON_LENGTH
        || attributes.toString().length() > MAX_JSON_LENGTH) {
      throw ScimException.invalidValue(
          "A user must have at most " + MAX_JSON_LENGTH + " characters of JSON.");
    }
    String json = attributes.toString();
    UserAdminStore.Update change = user.changesTo(resource, now);
    if (!user.managed() || change.status().isPresent() || !attributes.equals(user.attributes())) {
      updateAccount(connection, user, change, by);
      syncProfile(connection, user, attributes, by);
      JsonNode search = schema().fold(attributes.put("id", user.id().toString()));
      SAVE_USER
          .on(connection)
          .set("user_id", user.id())
          .set("user_name_key", search.path("userName").asText())
          .set("attributes", json)
          .set("search", search.toString())
          .set("now", now)
          .update();
    }
    return new Saved(user.id().value(), change.status().isPresent());
  }

  /** The first write of an account has its own audit entry. */
  private void syncProfile(Connection connection, ScimUser user, JsonNode attributes, Actor by)
      throws SQLException {
    List<ProfileField> changed =
        new ProfileDetailsStore(connection)
            .sync(ProfileDetails.Source.SCIM, Map.of(user.id(), ScimUser.details(attributes)))
            .getOrDefault(user.id(), List.of());
    if (user.managed() && !changed.isEmpty()) {
      new AuditLogWriter(connection, by, clock.instant())
          .add(
              ProfileDetailsStore.withChanges(Action.USER_CHANGED.on(user.id()), changed)
                  .withDetail("profile"));
    }
  }

  private void updateAccount(
      Connection connection, ScimUser user, UserAdminStore.Update change, Actor by)
      throws SQLException {
    if (UserAdminStore.update(connection, user.id(), change, by, clock.instant())
        instanceof UserAdminStore.UpdateResult.LastAdmin) {
      throw new ScimException(
          409,
          null,
          "The last administrator cannot be deactivated. Make another user an administrator first.");
    }
  }

  /** Applies a committed change of status in this process. The others poll for it. */
  private long publish(Saved saved) {
    if (saved.statusChanged()) {
      revocations.refresh();
    }
    return saved.id();
  }

  @Override
  public Set<Action> auditActions() {
    return Set.of(
        Action.USER_CREATED,
        Action.MEMBER_ADDED,
        Action.MEMBER_ROLE_CHANGED,
        Action.GROUP_MEMBER_REMOVED,
        Action.USER_CHANGED,
        Action.USER_DEACTIVATED,
        Action.USER_REACTIVATED);
  }
}
