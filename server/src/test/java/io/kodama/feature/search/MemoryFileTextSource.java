package io.kodama.feature.search;

import io.kodama.core.store.MessagePosition;
import io.kodama.model.Attachment;
import io.kodama.model.FileId;
import io.kodama.platform.runtime.ChangeSignal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Each passage is a page. */
final class MemoryFileTextSource implements FileTextSource {

  /** The files that the virus scanner has blocked since their extraction. */
  final Set<FileId> blocked = new HashSet<>();

  /** The messages whose files are new uploads. */
  final Set<MessagePosition> recent = new HashSet<>();

  /** The IDs of the files that indexers have read, in order. */
  final List<Long> reads = new ArrayList<>();

  Consumer<FileId> onRead = _ -> {};

  private final Map<FileId, Long> numbers = new HashMap<>();
  private final Map<FileId, List<String>> texts = new HashMap<>();
  private final List<NewText> log = new ArrayList<>();
  private final ChangeSignal changes = new ChangeSignal();

  void put(MessagePosition message, FileId file, List<String> passages) {
    texts.put(file, passages);
    log.add(new NewText(log.size() + 1L, message));
    numbers.put(file, lastNumber());
    changes.signal();
  }

  @Override
  public Map<FileId, Long> findNumbers(Collection<Attachment> files) {
    Map<FileId, Long> found = new HashMap<>(numbers);
    found.keySet().retainAll(files.stream().map(Attachment::fileId).toList());
    return found;
  }

  @Override
  public List<String> read(FileId file) {
    reads.add(file.value());
    onRead.accept(file);
    return texts.getOrDefault(file, List.of());
  }

  @Override
  public ChangeSignal changes() {
    return changes;
  }

  @Override
  public long lastNumber() {
    return log.size();
  }

  @Override
  public List<NewText> listAfter(long number, int limit) {
    return log.stream().skip(number).limit(limit).toList();
  }

  @Override
  public List<NewText> listRecentAfter(long number, int limit) {
    return log.stream()
        .skip(number)
        .filter(text -> recent.contains(text.message()))
        .limit(limit)
        .toList();
  }

  @Override
  public Map<PassageKey, PassageText> readPassages(Collection<PassageKey> keys) {
    Map<PassageKey, PassageText> found = new HashMap<>();
    for (PassageKey key : keys) {
      String text = texts.getOrDefault(key.file(), List.of()).get(key.number());
      found.put(key, new PassageText(text, key.number() + 1));
    }
    found.keySet().removeIf(key -> blocked.contains(key.file()));
    return found;
  }
}
