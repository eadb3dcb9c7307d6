package io.kodama.bench.workday;

import io.kodama.bench.target.ServerUnderTest;
import io.kodama.bench.wire.ClientIdCodec;
import io.kodama.bench.wire.HttpConnectionPool;
import io.kodama.bench.wire.WebSocketConnector;
import io.netty.channel.EventLoop;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** What all simulated users share. */
final class Simulation {

  final Team team;
  final WebSocketConnector sockets;
  final EventLoop loop;
  final List<URI> gateways;
  final HttpConnectionPool http;
  final PostLedger ledger;
  final List<WebApp> users = new ArrayList<>();
  final Set<Operation> running = new HashSet<>();

  /** The phase that is being recorded. */
  Measurements phase = new Measurements();

  /** The number of HTTP responses so far. */
  long responses;

  /** Whether the server has accepted the {@code sidebar} feature. Older servers lack its route. */
  boolean sidebarAccepted;

  /** Whether the server has accepted the {@code focus} feature. */
  boolean focusAccepted;

  boolean stopped;

  Simulation(Team team, ServerUnderTest target, WebSocketConnector sockets, ClientIdCodec ids) {
    this.team = team;
    this.sockets = sockets;
    this.loop = sockets.nextLoop();
    this.gateways = target.gateways();
    boolean hasProxy = gateways.contains(target.apiUri());
    this.http =
        new HttpConnectionPool(sockets, loop, hasProxy ? List.of(target.apiUri()) : target.apis());
    this.ledger = new PostLedger(ids);
  }

  Operation begin(Action action, long dueNanos) {
    return new Operation(action, dueNanos, phase, running);
  }

  /** Runs a task on the event loop at a time of {@link System#nanoTime}, unless the run is over. */
  void runAt(long nanos, Runnable task) {
    Runnable guarded =
        () -> {
          try {
            if (!stopped) {
              task.run();
            }
          } catch (RuntimeException e) {
            ledger.recordProblem("the load generator failed: " + e);
          }
        };
    var _ = loop.schedule(guarded, nanos - System.nanoTime(), TimeUnit.NANOSECONDS);
  }
}
