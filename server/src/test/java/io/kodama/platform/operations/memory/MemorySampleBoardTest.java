package io.kodama.platform.operations.memory;

import io.kodama.platform.operations.SampleBoard;
import io.kodama.platform.operations.SampleBoardContractTest;
import java.time.InstantSource;

class MemorySampleBoardTest extends SampleBoardContractTest {

  private final MemorySampleBoard board = new MemorySampleBoard();

  @Override
  protected SampleBoard board(InstantSource clock) {
    return board;
  }
}
