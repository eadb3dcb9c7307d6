package io.kodama.feature.importexport.imports.own;

import static io.kodama.feature.importexport.imports.own.KodamaExportFields.id;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.feature.groups.Group;
import io.kodama.feature.importexport.access.AccessRule.Ban;
import io.kodama.feature.importexport.access.AccessRule.Block;
import io.kodama.feature.importexport.access.AccessRule.GroupRoom;
import io.kodama.feature.importexport.access.AccessRule.UserGroup;
import java.util.List;

/** Reads groups, blocks and bans. An invalid value throws {@link IllegalArgumentException}. */
final class KodamaAccessRuleParser {

  private KodamaAccessRuleParser() {}

  static UserGroup group(JsonNode value) {
    return new UserGroup(
        id(value.path("id")),
        Group.parseHandle(value.path("handle").asText(""))
            .orElseThrow(() -> new IllegalArgumentException("invalid handle")),
        Group.cleanName(value.path("name").asText("")),
        value.path("managed").asBoolean(),
        ids(value.path("members")));
  }

  static GroupRoom groupRoom(JsonNode value) {
    return new GroupRoom(
        id(value.path("group")),
        id(value.path("room")),
        ids(value.path("indirect")),
        ids(value.path("pending")));
  }

  static Block block(JsonNode value) {
    return new Block(
        id(value.path("user")),
        id(value.path("blocked")),
        KodamaExportFields.millis(value.path("time")));
  }

  static Ban ban(JsonNode value) {
    return new Ban(
        id(value.path("room")),
        id(value.path("user")),
        KodamaExportFields.millis(value.path("time")),
        KodamaExportFields.millis(value.path("until")));
  }

  private static List<String> ids(JsonNode list) {
    return list.valueStream().map(KodamaExportFields::id).toList();
  }
}
