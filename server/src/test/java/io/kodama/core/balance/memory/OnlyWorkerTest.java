package io.kodama.core.balance.memory;

import io.kodama.core.balance.WorkerRoster;
import io.kodama.core.balance.WorkerRosterContractTest;

class OnlyWorkerTest extends WorkerRosterContractTest {

  private final WorkerRoster roster = new OnlyWorker();

  @Override
  protected WorkerRoster roster() {
    return roster;
  }
}
