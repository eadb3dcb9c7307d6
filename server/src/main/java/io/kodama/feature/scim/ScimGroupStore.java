package io.kodama.feature.scim;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.audit.Action;
import io.kodama.core.store.Actor;
import io.kodama.core.user.Usernames;
import io.kodama.feature.groups.Group;
import io.kodama.feature.groups.GroupSource;
import io.kodama.feature.groups.GroupStore;
import io.kodama.feature.search.SearchService.Page;
import io.kodama.model.Ids;
import io.kodama.model.UserId;
import io.kodama.platform.db.ReadBudget;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The groups whose source is SCIM. Names are compared in Java, because PostgreSQL's case folding
 * depends on its locale.
 */
record ScimGroupStore(GroupStore groups, LongSupplier ids, InstantSource clock)
    implements ScimStore {

  private static final Sql MATCH_GROUPS = Sql.of("match_groups");
  private static final Sql LIST_MEMBERS = Sql.of("list_members");
  private static final Sql LIST_OTHER_GROUPS = Sql.of("list_other_groups");
  private static final Sql SET_EXTERNAL_ID = Sql.of("set_external_id");

  @Override
  public ScimAttribute schema() {
    return ScimSchema.GROUP;
  }

  @Override
  public Page list(List<JsonNode> filter, int offset, int count) {
    List<String> names = operands(filter, "displayName");
    List<Long> matches =
        groups
            .database()
            .query(MATCH_GROUPS)
            .setTexts("ids", operands(filter, "id"), id -> id)
            .setTexts("external_ids", operands(filter, "externalId"), id -> id)
            .setLongs("members", operands(filter, "value"), id -> Ids.parse(id).orElse(0L))
            .all(row -> Map.entry(row.getLong(1), SqlValues.nameKey(row.getString(2))))
            .stream()
            .filter(group -> names.stream().allMatch(group.getValue()::equals))
            .map(Map.Entry::getKey)
            .toList();
    return new Page(matches.stream().skip(offset).limit(count).toList(), matches.size());
  }

  @Override
  public List<ObjectNode> loadAll(List<Long> ids, ScimProjection projection) {
    return groups.findAll(ids).stream()
        .map(group -> ReadBudget.charge(load(group, projection), ScimStore::estimateMemory))
        .toList();
  }

  private static List<String> operands(List<JsonNode> filter, String attribute) {
    return filter.stream()
        .flatMap(fragment -> fragment.findValuesAsText(attribute).stream())
        .toList();
  }

  @Override
  public ObjectNode get(long id, ScimProjection projection) {
    return load(requireScim(groups.find(id)), projection);
  }

  private static Group requireScim(Optional<Group> group) {
    return group
        .filter(found -> found.source() == GroupSource.SCIM)
        .orElseThrow(ScimException::notFound);
  }

  private ObjectNode load(Group group, ScimProjection projection) {
    ObjectNode resource = toResource(group);
    if (projection.includes("members")) {
      resource
          .putArray("members")
          .addAll(
              groups
                  .database()
                  .query(LIST_MEMBERS)
                  .set("group_id", group.id())
                  .all(
                      row ->
                          resource
                              .objectNode()
                              .put("value", row.getString(1))
                              .put("display", row.getString(2))));
    }
    return resource;
  }

  private static ObjectNode toResource(Group group) {
    ObjectNode resource =
        ScimJson.resource("Group", group.id(), group.createdAt()).put("displayName", group.name());
    return group.externalId() == null ? resource : resource.put("externalId", group.externalId());
  }

  @Override
  public long create(ObjectNode resource, Actor by) {
    String name = ScimJson.requireName(resource, "displayName");
    String externalId = externalId(resource);
    long id = ids.getAsLong();
    return groups.change(
        by,
        clock.instant(),
        writer -> {
          requireUnique(writer.connection(), id, name, externalId);
          return writer
              .createManaged(id, GroupSource.SCIM, externalId, name, members(resource))
              .id();
        });
  }

  @Override
  public void update(long id, UnaryOperator<ObjectNode> edit, Actor by) {
    groups.change(
        by,
        clock.instant(),
        writer -> {
          Group group = requireScim(writer.lock(id));
          ObjectNode current = toResource(group);
          ArrayNode members = current.putArray("members");
          writer.members(group).forEach(user -> members.addObject().put("value", user.toString()));
          ObjectNode resource = edit.apply(current);
          String name = ScimJson.requireName(resource, "displayName");
          String externalId = externalId(resource);
          if (!name.equals(group.name()) || !Objects.equals(externalId, group.externalId())) {
            requireUnique(writer.connection(), id, name, externalId);
            SET_EXTERNAL_ID
                .on(writer.connection())
                .set("group_id", id)
                .set("external_id", externalId)
                .update();
            writer.rename(group, group.handle(), name);
          }
          return writer.replaceMembers(group, members(resource));
        });
  }

  @Override
  public void delete(long id, Actor by) {
    groups.change(
        by,
        clock.instant(),
        writer -> {
          writer.delete(requireScim(writer.lock(id)));
          return id;
        });
  }

  private static @Nullable String externalId(JsonNode resource) {
    return resource.path("externalId").asText().isEmpty()
        ? null
        : ScimJson.requireName(resource, "externalId");
  }

  /** Values that are not users are skipped, so that one stale entry does not block the others. */
  private static Set<UserId> members(JsonNode resource) {
    return resource.path("members").findValuesAsText("value").stream()
        .flatMap(id -> UserId.parse(id).stream())
        .collect(Collectors.toSet());
  }

  /** Entra ID matches groups by name, and so requires unique names. */
  private static void requireUnique(
      Connection connection, long id, String name, @Nullable String externalId)
      throws SQLException {
    Usernames.lock(connection);
    List<Boolean> conflicts =
        LIST_OTHER_GROUPS
            .on(connection)
            .set("group_id", id)
            .all(
                row ->
                    name.equalsIgnoreCase(row.getString(1))
                        || (externalId != null && externalId.equals(row.getString(2))));
    if (conflicts.contains(true)) {
      throw ScimException.uniqueness("Another group already has this displayName or externalId.");
    }
  }

  @Override
  public Set<Action> auditActions() {
    return Set.of(
        Action.GROUP_CREATED,
        Action.GROUP_CHANGED,
        Action.GROUP_DELETED,
        Action.GROUP_MEMBER_ADDED,
        Action.GROUP_MEMBER_REMOVED);
  }
}
