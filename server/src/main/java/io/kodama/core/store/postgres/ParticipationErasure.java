package io.kodama.core.store.postgres;

import io.kodama.core.store.Chunk;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.Range;
import io.kodama.core.store.postgres.RemoteReactionReader.ReactionFilter;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.PooledQuery;
import io.kodama.platform.db.ReadBudget;
import io.kodama.platform.db.Sql;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Gatherers;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Removes a deleted user's votes and reactions from the messages of a room. They are ordinary
 * changes, so they also reach clients and the external store. Idempotent.
 */
public record ParticipationErasure(ChatDatabase database, RoomId room, UserId user, Instant now) {

  private static final Sql LIST_POLLS_OF_VOTER = Sql.of("list_polls_of_voter");
  private static final Sql DELETE_VOTES = Sql.of("delete_votes");
  private static final Sql FIND_LAST_SEQ = Sql.of("find_last_seq");
  private static final Sql DELETE_REMOVED_REACTIONS = Sql.of("delete_removed_reactions");

  private static final int BATCH_SIZE = 200;

  /** Returns the {@code seq} of each poll that lists the user as a voter. */
  public List<Long> listPolls() {
    return query(LIST_POLLS_OF_VOTER).all(row -> row.getLong(1));
  }

  /** Removes the user from the voters of all polls. The totals remain. */
  public void eraseVoter() {
    List<Long> polls = listPolls();
    if (!polls.isEmpty()) {
      query(DELETE_VOTES).update();
      apply(polls.stream().map(seq -> request(seq, new Change.EraseVoter())));
    }
  }

  /** Deletes the user's reactions, which can be any word. */
  public void deleteReactions() {
    long lastSeq =
        database.query(FIND_LAST_SEQ).set("room_id", room).one(row -> row.getLong(1)).orElse(0L);
    for (Long after = 0L; after != null; ) {
      Chunk<StoredMessages.UserReaction> chunk =
          database.messages().scanReactions(new Range(room, after, lastSeq), user);
      apply(
          chunk.items().stream()
              .map(item -> request(item.seq(), new Change.React(item.reaction(), false))));
      deleteRemovedReactions(after, Objects.requireNonNullElse(chunk.next(), lastSeq));
      after = chunk.next();
    }
  }

  /** A removed reaction is kept with its message for synchronization, in either store. */
  private void deleteRemovedReactions(long after, long upTo) {
    RemoteTier remote = database.remote();
    if (remote == null) {
      deleteRemovedReactions(after, upTo, List.of());
      return;
    }
    List<MessagePosition> chunk =
        LongStream.rangeClosed(after + 1, Math.min(upTo, after + StoredMessages.CHUNK_SIZE))
            .mapToObj(seq -> new MessagePosition(room, seq))
            .toList();
    List<Long> seqs =
        remote.reactions().listOwnReactions(chunk, ReactionFilter.of(user)).stream()
            .map(reaction -> reaction.seq())
            .distinct()
            .toList();
    ReadBudget.batches(seqs, part -> deleteRemovedReactions(after, upTo, part)).forEach(_ -> {});
  }

  private int deleteRemovedReactions(long after, long upTo, List<Long> seqsToLoad) {
    return database.transact(
        "delete the removed reactions of user " + user,
        connection -> {
          database.messages().makeLocal(connection, room, seqsToLoad);
          return DELETE_REMOVED_REACTIONS
              .on(connection)
              .set("room_id", room)
              .set("user_id", user)
              .set("after", after)
              .set("up_to", upTo)
              .update();
        });
  }

  private PooledQuery query(Sql sql) {
    return database.query(sql).set("room_id", room).set("user_id", user);
  }

  private ChangeRequest request(long seq, Change change) {
    return new ChangeRequest(room, seq, user, change, false, Instant.EPOCH, now);
  }

  private void apply(Stream<ChangeRequest> requests) {
    PostgresMessageChangeStore changes = new PostgresMessageChangeStore(database);
    requests
        .gather(Gatherers.windowFixed(BATCH_SIZE))
        .forEach(batch -> ReadBudget.batches(batch, changes::apply).forEach(_ -> {}));
  }
}
