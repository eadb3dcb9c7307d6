package io.kodama.feature.slack.views;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.api.RoomGuard;
import io.kodama.core.rest.ApiJson;
import io.kodama.core.rules.CheckedText;
import io.kodama.core.rules.RoomAction;
import io.kodama.feature.slack.api.SlackJson;
import io.kodama.feature.slack.messages.SlackContentParser;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.Shortcodes;
import io.kodama.platform.slack.EmojiNames;
import io.kodama.platform.slack.Layout;
import io.kodama.platform.slack.Surface;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Validates a bot's view and converts it for clients. Thread-safe; blocks. */
record ViewParser(SlackContentParser parser, RoomAccess access) {
  static final String DEFAULTS_TO_CURRENT_ROOM = "default_to_current_room";

  /**
   * @param onUnsupported receives the types of the blocks and elements that cannot be shown
   * @throws SlackException if the view is invalid
   * @throws ApiException if it contains a blocked word, or the backend rejects it
   */
  ViewContent parse(JsonNode view, ViewPlacement placement, Consumer<Set<String>> onUnsupported) {
    ObjectNode fields = ViewFields.read(view, placement.isHome());
    Layout layout =
        parser.parseView(
            placement.bot(),
            placement.user(),
            placement.isHome() ? Surface.HOME : Surface.MODAL,
            fields);
    requireTexts(
        placement,
        new RoomAction.ShowEphemeral(layout.markdown(), List.of(), layout.source().toString()));
    onUnsupported.accept(layout.unsupported());
    selectCurrentRoom(layout.blocks(), placement);

    ObjectNode shown = SlackJson.object().set("blocks", layout.blocks());
    for (String name : ViewFields.LABELS) {
      JsonNode label = fields.path(name);
      if (label.isObject()) {
        String text = label.path("text").asText();
        shown.put(
            name,
            label.path("emoji").asBoolean() ? Shortcodes.replace(text, EmojiNames::toText) : text);
      }
    }
    if (fields.path("clear_on_close").asBoolean()) {
      shown.put("clear_on_close", true);
    }
    return new ViewContent(layout.source(), shown);
  }

  /**
   * Throws if texts of a view have a blocked word, or if the backend rejects them. A view is in no
   * room, so the backend checks it if the bot and the user share a managed room.
   */
  void requireTexts(ViewPlacement placement, RoomAction.ShowEphemeral texts) {
    RoomGuard guard = access.guard();
    guard.requireTexts(texts);
    guard
        .rules()
        .findCheckedRoom(placement.bot(), placement.user(), placement.room())
        .ifPresent(
            room -> guard.requireApproval(new CheckedText(room, placement.user(), null, texts)));
  }

  /**
   * Applies {@code default_to_current_conversation}, unless the menu's filter excludes the room.
   */
  private void selectCurrentRoom(JsonNode blocks, ViewPlacement placement) {
    List<JsonNode> menus = blocks.findParents(DEFAULTS_TO_CURRENT_ROOM);
    RoomId id = placement.room();
    Room room = id == null || menus.isEmpty() ? null : access.rooms().find(id).orElse(null);
    if (room == null) {
      return;
    }
    String type = ApiJson.wireName(room.type());
    for (JsonNode menu : menus) {
      JsonNode types = menu.path("room_types");
      if (menu.path("initial").isEmpty()
          && (types.isEmpty() || types.valueStream().anyMatch(one -> one.asText().equals(type)))) {
        ((ObjectNode) menu).putArray("initial").add(room.roomId().toString());
      }
    }
  }
}
