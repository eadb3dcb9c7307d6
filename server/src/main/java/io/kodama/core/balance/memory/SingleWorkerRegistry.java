package io.kodama.core.balance.memory;

import io.kodama.core.balance.WorkerRegistry;
import java.util.List;
import java.util.Optional;

/** A registry with a single worker. */
public final class SingleWorkerRegistry implements WorkerRegistry {

  private static final String NAME = "worker";

  @Override
  public String workerId() {
    return NAME;
  }

  @Override
  public void join() {}

  @Override
  public Optional<List<String>> liveWorkers() {
    return Optional.of(List.of(NAME));
  }

  @Override
  public boolean isReady() {
    return true;
  }

  @Override
  public void close() {}
}
