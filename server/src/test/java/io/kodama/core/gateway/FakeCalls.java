package io.kodama.core.gateway;

import io.kodama.core.call.Call;
import io.kodama.core.call.CallDirectory;
import io.kodama.core.call.memory.MemoryCallBus;
import io.kodama.platform.runtime.ChangeSignal;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;

/** Stores and publishes calls in place of the calls feature. */
final class FakeCalls implements CallDirectory {

  final MemoryCallBus bus = new MemoryCallBus();

  /** The session ids of each renewal. */
  final BlockingQueue<Set<String>> renewals = new LinkedBlockingQueue<>();

  private final Map<Long, Call> stored = new ConcurrentHashMap<>();

  private final ChangeSignal commits;

  FakeCalls(ChangeSignal commits) {
    this.commits = commits;
  }

  /** Commits a version without publishing it. */
  void store(Call call) {
    stored.put(call.id(), call);
    commits.signal();
  }

  /** Commits a version, and waits until the gateway has applied it. */
  void publish(Call call) {
    store(call);
    bus.publish(call).toCompletableFuture().join();
  }

  @Override
  public List<Call> listCalls() {
    return stored.values().stream().filter(call -> call.state() != Call.State.ENDED).toList();
  }

  @Override
  public void renewParticipants(Collection<String> sessionIds) {
    renewals.add(Set.copyOf(sessionIds));
  }
}
