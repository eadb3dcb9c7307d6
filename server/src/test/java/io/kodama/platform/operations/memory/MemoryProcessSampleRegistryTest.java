package io.kodama.platform.operations.memory;

import io.kodama.platform.operations.ProcessSampleRegistry;
import io.kodama.platform.operations.ProcessSampleRegistryContractTest;
import java.time.InstantSource;

class MemoryProcessSampleRegistryTest extends ProcessSampleRegistryContractTest {

  private final MemoryProcessSampleRegistry board = new MemoryProcessSampleRegistry();

  @Override
  protected ProcessSampleRegistry board(InstantSource clock) {
    return board;
  }
}
