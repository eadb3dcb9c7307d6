package io.kodama.core.rules;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.model.FileId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An action other than a message or an edit that shows text in a room, such as a reaction.
 *
 * @param seq the message that it belongs to, if any
 */
public record CheckedText(RoomId roomId, UserId userId, @Nullable Long seq, RoomAction action)
    implements CheckRequest {

  @Override
  public String type() {
    return switch (action) {
      case RoomAction.React _ -> "reaction.adding";
      case RoomAction.PreviewLink _ -> "link_preview.adding";
      default -> "ephemeral.showing";
    };
  }

  public boolean hasText() {
    return !visible(action.texts()).isEmpty();
  }

  @Override
  public void addData(ObjectNode json, Map<FileId, String> fileNames) {
    if (seq != null) {
      json.put("seq", seq);
    }
    json.put("content", String.join("\n", visible(action.texts())));
    addTexts(json, action.texts());
  }

  static void addTexts(ObjectNode json, Stream<String> texts) {
    visible(texts).forEach(json.putArray("texts")::add);
  }

  private static List<String> visible(Stream<String> texts) {
    return texts.filter(text -> !text.isBlank()).distinct().toList();
  }
}
