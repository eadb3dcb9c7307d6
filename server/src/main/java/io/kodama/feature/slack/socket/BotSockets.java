package io.kodama.feature.slack.socket;

import io.kodama.feature.integrations.bots.BotClient.CallResult;
import io.kodama.feature.slack.socket.SocketStore.RelayedCall;
import io.kodama.platform.db.Database;
import io.kodama.platform.runtime.BackgroundJob;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The sockets of this node, by the token that opened them. A call to a bot that is connected to
 * another node is relayed through the database. Thread-safe.
 */
public final class BotSockets {

  private static final int MAX_SOCKETS_PER_BOT = 10;
  private static final Duration RESPONSE_POLL_INTERVAL = Duration.ofMillis(50);

  private static final CallResult OFFLINE =
      new CallResult.Failed("The bot is offline: it has no Socket Mode connection.");
  private static final CallResult NO_RESPONSE =
      new CallResult.Failed("The bot did not acknowledge the request in time.");

  private final SocketStore store;
  private final boolean clustered;
  private final Map<Long, List<BotSocket>> sockets = new ConcurrentHashMap<>();
  private final BackgroundJob relay = new BackgroundJob("slack-relay");

  public BotSockets(Database database, boolean clustered) {
    this.store = new SocketStore(database);
    this.clustered = clustered;
  }

  /** Adds a socket, and closes the bot's oldest one if it has too many. */
  void add(long tokenId, BotSocket socket) {
    sockets
        .merge(
            tokenId,
            List.of(socket),
            (old, added) -> Stream.concat(added.stream(), old.stream()).toList())
        .stream()
        .skip(MAX_SOCKETS_PER_BOT)
        .forEach(oldest -> oldest.disconnect("too_many_websockets"));
    store.database().commitMonitor().commits().signal(); // wakes the delivery
  }

  void remove(long tokenId, BotSocket socket) {
    sockets.computeIfPresent(
        tokenId,
        (_, old) -> {
          List<BotSocket> others = old.stream().filter(one -> !one.equals(socket)).toList();
          return others.isEmpty() ? null : others;
        });
  }

  /** Returns a token's writable sockets, newest first, because an older one may be half-open. */
  public List<BotSocket> writable(long tokenId) {
    return sockets.getOrDefault(tokenId, List.of()).stream().filter(BotSocket::isWritable).toList();
  }

  public Set<Long> connectedTokenIds() {
    return Set.copyOf(sockets.keySet());
  }

  /** Returns the tokens that have a writable socket. */
  public Set<Long> tokenIds() {
    return sockets.keySet().stream()
        .filter(id -> !writable(id).isEmpty())
        .collect(Collectors.toSet());
  }

  /** Sends one envelope over a socket on any node, and blocks until it is acknowledged. */
  public CallResult call(long tokenId, String type, String payload, Duration timeout)
      throws InterruptedException {
    List<BotSocket> local = writable(tokenId);
    if (local.isEmpty()) {
      return clustered
          ? awaitResponse(store.addCall(tokenId, type, payload, timeout), timeout)
          : OFFLINE;
    }
    try {
      return new CallResult.Responded(
          local.getFirst().call(type, payload).get(timeout.toMillis(), TimeUnit.MILLISECONDS));
    } catch (ExecutionException | TimeoutException e) {
      return NO_RESPONSE;
    }
  }

  private CallResult awaitResponse(long callId, Duration timeout) throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    Optional<String> response = Optional.empty();
    while (response.isEmpty() && System.nanoTime() - deadline < 0) {
      Thread.sleep(RESPONSE_POLL_INTERVAL);
      response = store.findResponse(callId);
    }
    boolean claimed = store.deleteCall(callId);
    return response
        .<CallResult>map(CallResult.Responded::new)
        .orElse(claimed ? NO_RESPONSE : OFFLINE);
  }

  /** Sends the calls of other nodes to this node's sockets. Does not wait for the bots. */
  public void relayCalls() {
    Set<Long> tokenIds = tokenIds();
    if (!clustered || tokenIds.isEmpty()) {
      return;
    }
    for (RelayedCall call : store.claimCalls(tokenIds)) {
      writable(call.tokenId()).stream().findFirst().ifPresent(socket -> relay(call, socket));
    }
  }

  private void relay(RelayedCall call, BotSocket socket) {
    var _ =
        socket
            .call(call.type(), call.payload())
            .thenAcceptAsync(
                response -> relay.run(() -> store.setResponse(call.id(), response)),
                Thread::startVirtualThread);
  }

  /** Closes the sockets of revoked tokens, and of bots that no longer use Socket Mode. */
  public void closeRevoked() {
    Map<Long, List<BotSocket>> revoked = new HashMap<>(sockets);
    if (!revoked.isEmpty()) {
      store.filterValidTokens(revoked.keySet()).forEach(revoked::remove);
      revoked.values().stream()
          .flatMap(List::stream)
          .forEach(socket -> socket.disconnect("link_disabled"));
    }
  }

  /** Deletes the relayed calls of nodes that crashed while a user waited. */
  public void deleteAbandonedCalls() {
    store.deleteAbandonedCalls();
  }
}
