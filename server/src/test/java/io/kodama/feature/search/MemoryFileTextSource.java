package io.kodama.feature.search;

import io.kodama.core.store.MessagePosition;
import io.kodama.model.Attachment;
import io.kodama.model.FileId;
import io.kodama.model.Message;
import io.kodama.platform.runtime.ChangeSignal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Each passage is a page. */
final class MemoryFileTextSource implements FileTextSource {

  /** The files that the virus scanner has blocked since their extraction. */
  final Set<FileId> blocked = new HashSet<>();

  /** The messages whose files are new uploads. */
  final Set<MessagePosition> recent = new HashSet<>();

  private final Map<FileId, List<String>> texts = new HashMap<>();
  private final List<NewText> log = new ArrayList<>();
  private final ChangeSignal changes = new ChangeSignal();

  void put(MessagePosition message, FileId file, List<String> passages) {
    texts.put(file, passages);
    log.add(new NewText(log.size() + 1L, message));
    changes.signal();
  }

  @Override
  public Map<FileId, List<String>> of(Message message) {
    Map<FileId, List<String>> found = new HashMap<>(texts);
    found.keySet().retainAll(message.allFiles().stream().map(Attachment::fileId).toList());
    return found;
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
