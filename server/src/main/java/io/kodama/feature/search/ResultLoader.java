package io.kodama.feature.search;

import io.kodama.core.store.MessagePosition;
import io.kodama.feature.search.index.SearchIndex.Hit;
import io.kodama.model.Message;
import io.kodama.model.UserId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Loads the messages of one search that its user may see. Not thread-safe. */
final class ResultLoader {

  private final SearchStore store;
  private final UserId reader;
  private final boolean needsThreads;

  /** The first messages of threads that were loaded together with their replies. */
  private final Map<MessagePosition, Message> roots = new HashMap<>();

  ResultLoader(SearchStore store, UserId reader, boolean needsThreads) {
    this.store = store;
    this.reader = reader;
    this.needsThreads = needsThreads;
  }

  /** Returns the messages of hits, in order. */
  List<Message> loadHits(List<Hit> hits) {
    List<MessagePosition> positions =
        hits.stream().map(hit -> new MessagePosition(hit.roomId(), hit.seq())).toList();
    if (!needsThreads) {
      return store.findVisible(reader, positions);
    }
    List<MessagePosition> threads =
        hits.stream()
            .flatMap(
                hit ->
                    Stream.ofNullable(hit.threadSeq())
                        .map(seq -> new MessagePosition(hit.roomId(), seq)))
            .toList();
    Map<MessagePosition, Message> found = find(Stream.concat(positions.stream(), threads.stream()));
    inOrder(threads, found).forEach(root -> roots.put(MessagePosition.of(root), root));
    return inOrder(positions, found);
  }

  /** Returns messages in order. */
  List<Message> load(List<MessagePosition> positions) {
    Map<MessagePosition, Message> found =
        find(positions.stream().filter(each -> !roots.containsKey(each)));
    found.putAll(roots);
    return inOrder(positions, found);
  }

  private Map<MessagePosition, Message> find(Stream<MessagePosition> positions) {
    Map<MessagePosition, Message> found = new HashMap<>();
    store
        .findVisible(reader, positions.distinct().toList())
        .forEach(message -> found.put(MessagePosition.of(message), message));
    return found;
  }

  private static List<Message> inOrder(
      List<MessagePosition> positions, Map<MessagePosition, Message> messages) {
    return positions.stream().map(messages::get).filter(Objects::nonNull).toList();
  }
}
