package io.kodama.core.balance.memory;

import io.kodama.core.balance.WorkerRegistry;
import io.kodama.core.balance.WorkerRegistryContractTest;

class SingleWorkerRegistryTest extends WorkerRegistryContractTest {

  private final WorkerRegistry roster = new SingleWorkerRegistry();

  @Override
  protected WorkerRegistry roster() {
    return roster;
  }
}
