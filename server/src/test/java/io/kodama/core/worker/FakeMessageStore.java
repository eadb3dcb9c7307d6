package io.kodama.core.worker;

import io.kodama.core.store.AppendOutcome;
import io.kodama.core.store.MessageFields;
import io.kodama.core.store.MessagePage;
import io.kodama.core.store.MessageSelection;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RoomHead;
import io.kodama.model.Draft;
import io.kodama.model.FileId;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageId;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.db.UnstorableException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** An in-memory message store that preserves order, drops duplicates and fails on demand. */
final class FakeMessageStore implements MessageStore {

  static final String POISON = "poison";
  static final String NON_MEMBER = "stranger";

  final List<Integer> batches = new CopyOnWriteArrayList<>();
  final List<Message> messages = new CopyOnWriteArrayList<>();
  volatile boolean isUnavailable;
  volatile boolean hasBug;
  private final Map<Set<Object>, Message> byIdentity = new HashMap<>();
  private final Map<RoomId, Long> lastSeqs = new HashMap<>();

  @Override
  public synchronized List<AppendOutcome> append(List<Draft> drafts) {
    batches.add(drafts.size());
    if (isUnavailable) {
      throw new StoreUnavailableException("away", new IllegalStateException());
    }
    if (hasBug) {
      hasBug = false;
      throw new IllegalStateException("a bug");
    }
    if (drafts.stream().anyMatch(draft -> draft.content().equals(POISON))) {
      throw new UnstorableException("poisoned", new IllegalStateException());
    }
    List<AppendOutcome> outcomes = new ArrayList<>();
    drafts.forEach(draft -> outcomes.add(append(draft)));
    return outcomes;
  }

  @Override
  public boolean areFilesAttachable(RoomId room, UserId sender, List<FileId> files, Instant since) {
    return true;
  }

  @Override
  public boolean areAssignable(RoomId room, List<UserId> users) {
    return true;
  }

  @Override
  public List<AppendOutcome> appendUnlessLocked(List<Draft> drafts) {
    return append(drafts);
  }

  private AppendOutcome append(Draft draft) {
    if (draft.content().equals(NON_MEMBER)) {
      return new AppendOutcome.NotMember(draft);
    }
    Set<Object> identity = new HashSet<>(List.of(draft.roomId(), draft.userId(), draft.clientId()));
    Message known = byIdentity.get(identity);
    if (known != null) {
      return new AppendOutcome.Duplicate(known);
    }
    Message message = message(draft, lastSeqs.merge(draft.roomId(), 1L, Long::sum));
    byIdentity.put(identity, message);
    messages.add(message);
    return new AppendOutcome.Stored(message);
  }

  private Message message(Draft draft, long seq) {
    UUID clientId = draft.clientId();
    return new Message(
        draft.roomId(),
        seq,
        new MessageId(messages.size() + 1),
        draft.userId(),
        clientId,
        draft.messageType(),
        draft.content(),
        draft.acceptedAt());
  }

  @Override
  public MessagePage readPage(RoomId room, PageRange range, int limit, RoomHead known) {
    throw new UnsupportedOperationException();
  }

  @Override
  public MessagePage readPage(
      RoomId room,
      @Nullable MessageSelection selection,
      PageRange range,
      int limit,
      RoomHead known,
      MessageFields fields) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Map<RoomId, RoomHead> findHeads(Collection<RoomId> rooms) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Set<MessageKey> findStoredKeys(Collection<MessageKey> keys) {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean exceedsMentionLimit(RoomId room, UserId writer, String content) {
    throw new UnsupportedOperationException();
  }

  @Override
  public List<Message> readRange(RoomId room, long fromSeq, long toSeq, int limit) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Optional<MessageExtras.Forwarded> readForForward(UserId reader, RoomId room, long seq) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void recordQueuedForward(MessageKey forward, List<FileId> sourceFiles) {
    throw new UnsupportedOperationException();
  }

  @Override
  public List<Message> findStored(Collection<MessageKey> keys) {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean isQueuedForward(MessageKey message) {
    throw new UnsupportedOperationException();
  }
}
