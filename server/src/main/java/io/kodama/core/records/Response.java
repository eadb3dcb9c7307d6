package io.kodama.core.records;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.kodama.core.store.MessageChangeStore.OwnReaction;
import io.kodama.model.UserId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One user's reaction, vote or confirmation.
 *
 * @param reaction null unless it is a reaction
 * @param options the indexes that a vote chose; otherwise empty
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Response(UserId userId, Type type, @Nullable String reaction, List<Integer> options) {

  public enum Type {
    @JsonProperty("reaction")
    REACTION,
    @JsonProperty("vote")
    VOTE,
    @JsonProperty("confirmation")
    CONFIRMATION
  }

  public static Response of(OwnReaction stored) {
    return switch (stored.reaction()) {
      case OwnReaction.VOTE -> new Response(stored.userId(), Type.VOTE, null, stored.options());
      case OwnReaction.CONFIRMATION ->
          new Response(stored.userId(), Type.CONFIRMATION, null, List.of());
      default -> reaction(stored.userId(), stored.reaction());
    };
  }

  public static Response reaction(UserId user, String reaction) {
    return new Response(user, Type.REACTION, reaction, List.of());
  }
}
