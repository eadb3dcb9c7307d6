package io.kodama.feature.search;

import io.kodama.core.store.MessagePosition;
import io.kodama.feature.search.FileTextSource.NewText;
import io.kodama.feature.search.index.IndexCheckpoints;
import io.kodama.feature.search.index.IndexedFile;
import io.kodama.feature.search.index.SearchIndex;
import io.kodama.model.Attachment;
import io.kodama.model.FileId;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.db.ReadBudget;
import io.kodama.platform.jobs.ItemGuard;
import io.kodama.platform.media.ContentType;
import io.kodama.platform.runtime.ChangeSignal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Indexes the text of files, one file at a time. Messages with files wait in a queue that is part
 * of the checkpoints. A new message gets the next turn, and then moves to the back, so a message
 * with many large files delays the others by one file. Not thread-safe.
 */
final class FileTextIndexer {

  /** While this many messages wait, the indexer adds no further ones. */
  private static final int MAX_QUEUED = 10_000;

  private static final int TEXTS_PER_LISTING = 500;
  private static final int MESSAGES_PER_BATCH = 50;

  /** A batch ends after the file that reaches this total. */
  private static final int CHARS_PER_BATCH = 200_000;

  private final SearchStore store;
  private final FileTextSource texts;
  private final SearchIndex index;
  private final IndexCheckpoints checkpoints;
  private final ItemGuard guard;
  private final SequencedSet<MessagePosition> queue;

  /** The next change after all texts were listed. Null while some may be missing. */
  private ChangeSignal.@Nullable Change nextChange;

  /** The number up to which the texts of recent uploads are listed. */
  private long recentNumber;

  private boolean hasStarted;
  private int charsLeft;
  private volatile Set<RoomId> waitingRooms = Set.of();
  private volatile boolean hasUnlistedTexts;

  FileTextIndexer(
      SearchStore store, SearchIndex index, IndexCheckpoints checkpoints, ItemGuard guard) {
    this.store = store;
    this.texts = store.fileTexts();
    this.index = index;
    this.checkpoints = checkpoints;
    this.guard = guard;
    this.queue = checkpoints.fileQueue();
    publishWaitingRooms();
  }

  /** Call before a pass. An empty index gets the existing texts through {@link #enqueue}. */
  void skipIfEmpty() {
    if (!hasStarted && checkpoints.fileTextNumber() == 0 && index.messageCount() == 0) {
      checkpoints.setFileTextNumber(texts.lastNumber());
    }
    hasStarted = true;
  }

  /** Queues those of the indexed messages whose files can have a text. */
  void enqueue(List<Message> messages) {
    for (Message message : messages) {
      List<Attachment> files = message.allFiles();
      if (!files.isEmpty()
          && !files.stream().allMatch(file -> ContentType.isImage(file.contentType()))) {
        enqueueFirst(MessagePosition.of(message));
      }
    }
  }

  private void enqueueFirst(MessagePosition message) {
    if (!queue.contains(message)) {
      queue.addFirst(message);
    }
  }

  boolean isFull() {
    return queue.size() >= MAX_QUEUED;
  }

  boolean hasWork() {
    return !queue.isEmpty() || hasUnlistedTexts;
  }

  /** Returns whether a file in these rooms may be waiting. Thread-safe. */
  boolean isBehindIn(Set<RoomId> rooms) {
    Set<RoomId> waiting = waitingRooms;
    return hasUnlistedTexts || (!waiting.isEmpty() && !Collections.disjoint(rooms, waiting));
  }

  /** Returns false if there was nothing to do. */
  boolean indexBatch() throws IOException {
    boolean hasListed = listNewTexts();
    if (queue.isEmpty()) {
      return hasListed;
    }
    publishWaitingRooms();
    List<MessagePosition> first = queue.stream().limit(MESSAGES_PER_BATCH).toList();
    var batch = ReadBudget.batches(first, store::readAt).iterator().next();
    List<Message> messages = batch.result().stream().filter(each -> !each.isDeleted()).toList();
    Set<MessagePosition> existing =
        messages.stream().map(MessagePosition::of).collect(Collectors.toSet());
    batch.keys().stream().filter(each -> !existing.contains(each)).forEach(queue::remove);
    Map<FileId, Long> versions =
        texts.findNumbers(messages.stream().flatMap(each -> each.allFiles().stream()).toList());
    index.refresh();
    charsLeft = CHARS_PER_BATCH;
    for (int i = 0; i < messages.size() && charsLeft > 0; i++) {
      takeTurn(messages.get(i), versions);
    }
    index.refresh();
    publishWaitingRooms();
    return true;
  }

  private void takeTurn(Message message, Map<FileId, Long> versions) throws IOException {
    MessagePosition position = MessagePosition.of(message);
    queue.addLast(position); // also if a file fails
    List<IndexedFile> outdated = new ArrayList<>();
    List<Attachment> files = message.allFiles();
    for (int i = 0; i < files.size() && checkpoints.includes(position); i++) {
      Long version = versions.get(files.get(i).fileId());
      if (version != null && !index.contains(new IndexedFile(message, i, version))) {
        outdated.add(new IndexedFile(message, i, version));
      }
    }
    for (IndexedFile file : outdated) {
      if (charsLeft <= 0) {
        return;
      }
      guard.<IOException>runOne(
          "file " + file.fileId(), () -> indexFile(file), () -> index.put(file, List.of()));
    }
    queue.remove(position);
  }

  private void indexFile(IndexedFile file) throws IOException {
    List<String> passages = texts.read(file.fileId());
    charsLeft -= passages.stream().mapToInt(String::length).sum();
    index.put(file, passages);
  }

  /** Queues the messages of new texts, and returns false if there were none. */
  private boolean listNewTexts() {
    if ((nextChange != null && !nextChange.hasOccurred()) || isFull()) {
      return false;
    }
    nextChange = null;
    ChangeSignal.Change change = texts.changes().next();
    List<NewText> listed = texts.listAfter(checkpoints.fileTextNumber(), TEXTS_PER_LISTING);
    if (!listed.isEmpty()) {
      checkpoints.setFileTextNumber(listed.getLast().number());
    }
    hasUnlistedTexts = listed.size() == TEXTS_PER_LISTING;
    if (hasUnlistedTexts) {
      queue.addAll(messagesOf(listed));
      listRecentUploads();
    } else {
      messagesOf(listed).forEach(this::enqueueFirst);
      nextChange = change;
    }
    return !listed.isEmpty();
  }

  /** Lets new uploads overtake a backlog of old files. */
  private void listRecentUploads() {
    long last = texts.lastNumber();
    List<NewText> recent =
        texts.listRecentAfter(
            Math.max(recentNumber, checkpoints.fileTextNumber()), TEXTS_PER_LISTING);
    messagesOf(recent).forEach(this::enqueueFirst);
    recentNumber = recent.size() == TEXTS_PER_LISTING ? recent.getLast().number() : last;
  }

  /** Omits the messages that are not indexed yet, which {@link #enqueue} will receive. */
  private List<MessagePosition> messagesOf(List<NewText> listed) {
    return listed.stream().map(NewText::message).filter(checkpoints::includes).toList();
  }

  private void publishWaitingRooms() {
    waitingRooms = queue.stream().map(MessagePosition::roomId).collect(Collectors.toSet());
  }
}
