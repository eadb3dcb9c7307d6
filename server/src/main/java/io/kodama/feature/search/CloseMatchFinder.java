package io.kodama.feature.search;

import io.kodama.core.protocol.MessagePageLimit;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.MessageSize;
import io.kodama.feature.search.CloseMatchVerifier.CloseMatch;
import io.kodama.feature.search.FileTextSource.PassageKey;
import io.kodama.feature.search.FileTextSource.PassageText;
import io.kodama.feature.search.index.CloseHits.CloseHit;
import io.kodama.model.Message;
import io.kodama.platform.db.ReadBudget;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Loads what a page of results with close matches adds to the exact ones. Each list ends at {@link
 * MessagePageLimit#MAX_BYTES}.
 */
record CloseMatchFinder(ResultLoader loader, FileTextSource files, CloseMatchVerifier verifier) {

  /** Returns the candidates that the reader may see and that still match, in order. */
  List<CloseMatch> findMatches(List<CloseHit> candidates, int limit) {
    Map<MessagePosition, CloseHit> hits = new LinkedHashMap<>();
    candidates.forEach(hit -> hits.put(hit.position(), hit));
    Function<Message, CloseHit> hitOf =
        message -> Objects.requireNonNull(hits.get(MessagePosition.of(message)));
    Map<MessagePosition, Message> loaded = new HashMap<>();
    load(candidates.stream().flatMap(CloseMatchFinder::positionsOf).distinct().toList())
        .forEach(message -> loaded.put(MessagePosition.of(message), message));
    List<Message> messages =
        hits.keySet().stream().map(loaded::get).filter(Objects::nonNull).toList();
    List<PassageKey> keys =
        messages.stream()
            .flatMap(
                message -> CloseMatchVerifier.passagesOf(hitOf.apply(message), message).stream())
            .toList();
    Map<PassageKey, PassageText> passages = files.readPassages(keys);
    List<CloseMatch> matches = new ArrayList<>();
    List<CloseMatch> overrated = new ArrayList<>();
    for (Message message : messages) {
      CloseHit hit = hitOf.apply(message);
      MessagePosition position = hit.contextPosition();
      Message neighbor = position == null ? null : loaded.get(position);
      CloseMatch context = neighbor == null ? null : verifier.verifyContext(neighbor);
      verifier
          .verify(hit, message, context, passages)
          .ifPresent(position != null && context == null ? overrated::add : matches::add);
    }
    // The index ranked these by a neighbor that has since been deleted or edited.
    matches.addAll(overrated);
    return matches.stream().limit(limit).toList();
  }

  private static Stream<MessagePosition> positionsOf(CloseHit hit) {
    return Stream.concat(Stream.ofNullable(hit.contextPosition()), Stream.of(hit.position()));
  }

  /** Returns the first messages of the threads of the replies among some results. */
  List<CloseMatch> findThreads(Stream<Message> results) {
    List<MessagePosition> roots =
        results
            .flatMap(
                message ->
                    Stream.ofNullable(message.placement().threadSeq())
                        .map(seq -> new MessagePosition(message.roomId(), seq)))
            .distinct()
            .toList();
    return load(roots).stream()
        .filter(root -> !root.isDeleted())
        .map(root -> new CloseMatch(root, verifier.highlight(root.content())))
        .toList();
  }

  private List<Message> load(List<MessagePosition> positions) {
    List<Message> messages = new ArrayList<>();
    int bytes = 0;
    for (var batch : ReadBudget.batches(positions, loader::load)) {
      for (Message message : batch.result()) {
        bytes += MessageSize.forClient(message);
        if (bytes > MessagePageLimit.MAX_BYTES && !messages.isEmpty()) {
          return messages;
        }
        messages.add(message);
      }
    }
    return messages;
  }
}
