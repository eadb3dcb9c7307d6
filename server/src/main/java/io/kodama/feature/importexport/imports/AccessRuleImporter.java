package io.kodama.feature.importexport.imports;

import io.kodama.feature.importexport.access.AccessRule;
import io.kodama.feature.importexport.access.AccessRule.Ban;
import io.kodama.feature.importexport.access.AccessRule.Block;
import io.kodama.feature.importexport.access.AccessRule.GroupRoom;
import io.kodama.feature.importexport.access.AccessRule.UserGroup;
import io.kodama.feature.importexport.access.AccessRuleStore;
import io.kodama.feature.importexport.imports.ImportReport.Kind;
import io.kodama.feature.importexport.imports.ImportReport.Result;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Imports user groups, their rooms, blocks and bans. Never merges a group into an existing one. */
record AccessRuleImporter(
    ImportDependencies ports,
    ImportAccountMatcher accounts,
    List<AccessRule> rules,
    ImportReport report) {

  /** Runs before the messages are stored, so that they can mention the groups. */
  void importGroups() {
    rules.stream().filter(UserGroup.class::isInstance).forEach(rule -> importRule(rule, Map.of()));
  }

  /**
   * Runs after the rooms have their members.
   *
   * @param rooms the local room IDs by source ID
   */
  void importOthers(Map<String, Long> rooms) {
    rules.stream()
        .filter(rule -> !(rule instanceof UserGroup))
        .forEach(rule -> importRule(rule, rooms));
  }

  private void importRule(AccessRule rule, Map<String, Long> rooms) {
    if (findImported(rule.key()) != null) {
      report.add(Kind.OTHER, Result.THERE_ALREADY);
    } else if (ports.isDryRun() || store(rule, rooms)) {
      report.add(Kind.OTHER, Result.IMPORTED);
    } else {
      report.skipped(Kind.OTHER, SkipReason.NOT_APPLICABLE, "the rule \"" + rule.key() + "\"");
    }
  }

  private boolean store(AccessRule rule, Map<String, Long> rooms) {
    AccessRuleStore store = new AccessRuleStore(ports.imports().database());
    Instant now = ports.clock().instant();
    switch (rule) {
      case UserGroup group ->
          store
              .addGroup(group, ports.ids().getAsLong(), users(group.members()), now)
              .ifPresent(handle -> reportDifferences(group, handle));
      case GroupRoom link -> {
        Long group = findImported(link.group());
        Long room = rooms.get(link.room());
        if (group == null || room == null) {
          return false;
        }
        store.addGroupRoom(link, group, new RoomId(room), this::users, now);
      }
      case Block block -> {
        UserId user = accounts.userId(block.user());
        UserId blocked = accounts.userId(block.blocked());
        if (user == null || blocked == null) {
          return false;
        }
        store.addBlock(block, user, blocked, now);
      }
      case Ban ban -> {
        UserId user = accounts.userId(ban.user());
        Long room = rooms.get(ban.room());
        if (user == null
            || room == null
            || ports.rooms().findMembership(new RoomId(room), user).isPresent()) {
          return false;
        }
        store.addBan(ban, new RoomId(room), user, now);
      }
    }
    return true;
  }

  private void reportDifferences(UserGroup group, String handle) {
    if (!handle.equals(group.handle())) {
      report.note("The handle %s is taken; the new group is %s.".formatted(group.handle(), handle));
    }
    if (group.managed()) {
      report.note(
          "The group %s is local here: no directory updates its members.".formatted(handle));
    }
  }

  private @Nullable Long findImported(String key) {
    String stored = AccessRuleStore.mappingKey(key);
    return ports.imports().findMappings(ImportStore.Kind.ACCESS, List.of(stored)).get(stored);
  }

  private List<UserId> users(List<String> ids) {
    return ids.stream().map(accounts::userId).filter(Objects::nonNull).distinct().toList();
  }
}
