package io.kodama.feature.search.index;

import io.kodama.core.store.MessagePosition;
import io.kodama.model.MessageId;
import java.util.List;
import java.util.Set;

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
   */
  public record CloseHit(
      MessagePosition position, MessageId messageId, List<Passage> passages, boolean needsFiles) {}

  /**
   * @param file an index into the message's files
   * @param number an index into that file's passages
   */
  public record Passage(int file, int number) {}
}
