package io.kodama.feature.search;

import io.kodama.core.store.MessagePosition;
import io.kodama.feature.search.FileTextSource.NewText;
import io.kodama.feature.search.index.IndexCheckpoints;
import io.kodama.feature.search.index.IndexCheckpoints.Checkpoint;
import io.kodama.feature.search.index.SearchIndex;
import io.kodama.platform.runtime.ChangeSignal;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Indexes a message again when the text of one of its files has been extracted. Not thread-safe.
 */
final class FileTextIndexer {

  private static final int BATCH_SIZE = 50;

  private final SearchStore store;
  private final FileTextSource texts;
  private final SearchIndex index;
  private final IndexCheckpoints checkpoints;

  /** The next change after all texts were indexed. Null while some may be missing. */
  private ChangeSignal.@Nullable Change nextChange;

  /** The number up to which the texts of recent uploads are indexed. */
  private long recentNumber;

  FileTextIndexer(SearchStore store, SearchIndex index, IndexCheckpoints checkpoints) {
    this.store = store;
    this.texts = store.fileTexts();
    this.index = index;
    this.checkpoints = checkpoints;
  }

  /** Call before a pass. An empty index gets the existing texts together with their messages. */
  void skipIfEmpty() {
    if (checkpoints.fileTextNumber() == 0 && index.messageCount() == 0) {
      checkpoints.setFileTextNumber(texts.lastNumber());
    }
  }

  /** Returns false if there was no new text. */
  boolean indexBatch() throws IOException {
    if (nextChange != null && !nextChange.hasOccurred()) {
      return false;
    }
    nextChange = null;
    ChangeSignal.Change change = texts.changes().next();
    List<NewText> batch = texts.listAfter(checkpoints.fileTextNumber(), BATCH_SIZE);
    if (batch.isEmpty()) {
      nextChange = change;
      return false;
    }
    reindex(batch);
    checkpoints.setFileTextNumber(batch.getLast().number());
    if (batch.size() == BATCH_SIZE) {
      indexRecentUploads();
    }
    return true;
  }

  /** Lets new uploads overtake a backlog of old files. They are indexed again in their turn. */
  private void indexRecentUploads() throws IOException {
    long last = texts.lastNumber();
    List<NewText> recent =
        texts.listRecentAfter(Math.max(recentNumber, checkpoints.fileTextNumber()), BATCH_SIZE);
    reindex(recent);
    recentNumber = recent.size() == BATCH_SIZE ? recent.getLast().number() : last;
  }

  private void reindex(List<NewText> batch) throws IOException {
    List<MessagePosition> indexed =
        batch.stream().map(NewText::message).filter(this::isIndexed).distinct().toList();
    index.replace(store.readAt(indexed), texts);
  }

  private boolean isIndexed(MessagePosition message) {
    Checkpoint room = checkpoints.get(message.roomId());
    return room != null && message.seq() <= room.seq();
  }
}
