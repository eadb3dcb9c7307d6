package io.kodama.core.call.memory;

import io.kodama.core.call.CallBus;
import io.kodama.core.call.CallBusContractTest;

class MemoryCallBusTest extends CallBusContractTest {

  private final MemoryCallBus bus = new MemoryCallBus();

  @Override
  protected CallBus here() {
    return bus;
  }

  @Override
  protected CallBus there() {
    return bus;
  }
}
