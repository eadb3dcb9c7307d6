package io.kodama.feature.slack.socket;

import io.kodama.core.store.TokenHash;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The state of Socket Mode that all nodes share. Thread-safe; calls block. */
record SocketStore(Database database) {

  private static final int MAX_TICKETS_PER_TOKEN = 50;

  private static final Sql INSERT_TICKET = Sql.of("insert_ticket");
  private static final Sql REDEEM_TICKET = Sql.of("redeem_ticket");
  private static final Sql FILTER_VALID_TOKENS = Sql.of("filter_valid_tokens");
  private static final Sql INSERT_CALL = Sql.of("insert_call");
  private static final Sql CLAIM_CALLS = Sql.of("claim_calls");
  private static final Sql SET_RESPONSE = Sql.of("set_response");
  private static final Sql FIND_RESPONSE = Sql.of("find_response");
  private static final Sql DELETE_CALL = Sql.of("delete_call");
  private static final Sql DELETE_ABANDONED_CALLS = Sql.of("delete_abandoned_calls");

  record TicketOwner(UserId bot, long tokenId) {}

  /** A command or button press that another node received. */
  record RelayedCall(long id, long tokenId, String type, String payload) {}

  void addTicket(TokenHash ticket, long tokenId, Instant expiresAt) {
    database
        .write(INSERT_TICKET)
        .set("hash", ticket.value())
        .set("token_id", tokenId)
        .set("expires_at", expiresAt)
        .set("kept", MAX_TICKETS_PER_TOKEN - 1)
        .update();
  }

  /** Deletes a ticket. Returns empty if it was used, has expired, or its token is not valid. */
  Optional<TicketOwner> redeemTicket(TokenHash ticket, Instant now) {
    return database
        .write(REDEEM_TICKET)
        .set("hash", ticket.value())
        .set("now", now)
        .one(row -> new TicketOwner(new UserId(row.getLong(1)), row.getLong(2)))
        .filter(owner -> !filterValidTokens(Set.of(owner.tokenId())).isEmpty());
  }

  /** Returns the tokens that are not revoked and whose bots still use Socket Mode. */
  List<Long> filterValidTokens(Set<Long> tokenIds) {
    return database
        .query(FILTER_VALID_TOKENS)
        .setLongs("token_ids", tokenIds, id -> id)
        .all(row -> row.getLong(1));
  }

  long addCall(long tokenId, String type, String payload, Duration timeout) {
    return database
        .write(INSERT_CALL)
        .set("token_id", tokenId)
        .set("type", type)
        .set("payload", payload)
        .set("millis", timeout.toMillis())
        .single(row -> row.getLong(1));
  }

  /** Returns the waiting calls to these tokens. Each call is returned once, to one node. */
  List<RelayedCall> claimCalls(Set<Long> tokenIds) {
    return database
        .query(CLAIM_CALLS)
        .setLongs("token_ids", tokenIds, id -> id)
        .all(
            row ->
                new RelayedCall(
                    row.getLong(1), row.getLong(2), row.getString(3), row.getString(4)));
  }

  void setResponse(long callId, String response) {
    database.write(SET_RESPONSE).set("call_id", callId).set("response", response).update();
  }

  Optional<String> findResponse(long callId) {
    return database.query(FIND_RESPONSE).set("call_id", callId).one(row -> row.getString(1));
  }

  /** Returns whether a node had claimed the call. */
  boolean deleteCall(long callId) {
    return database
        .write(DELETE_CALL)
        .set("call_id", callId)
        .one(row -> row.getBoolean(1))
        .orElse(false);
  }

  void deleteAbandonedCalls() {
    database.write(DELETE_ABANDONED_CALLS).update();
  }
}
