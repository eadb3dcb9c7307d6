package io.kodama.feature.search.index;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.store.MessagePosition;
import io.kodama.model.MessageId;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The candidates for close matches, best first.
 *
 * @param highlights can contain words of rooms that the user cannot read, so it must not leave the
 *     servers
 */
public record CloseHits(List<CloseHit> hits, Highlights highlights) {

  public static final CloseHits NONE = new CloseHits(List.of(), new Highlights(Set.of(), Set.of()));

  /**
   * @param passages the matching passages of the message's files. The first of each file is its
   *     best.
   * @param needsFiles whether the message is no match without its files
   * @param context null unless a nearby message adds to the match
   */
  public record CloseHit(
      MessagePosition position,
      MessageId messageId,
      List<Passage> passages,
      boolean needsFiles,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Context context) {

    public @Nullable MessagePosition contextPosition() {
      return context == null ? null : new MessagePosition(position.roomId(), context.seq());
    }
  }

  /**
   * A message near a hit, in the same room.
   *
   * @param needed whether the hit is no match without it
   * @param mustBeQuestion whether the hit matches only as an answer to it
   */
  public record Context(long seq, boolean needed, boolean mustBeQuestion) {}

  /**
   * @param file an index into the message's files
   * @param number an index into that file's passages
   */
  public record Passage(int file, int number) {}
}
