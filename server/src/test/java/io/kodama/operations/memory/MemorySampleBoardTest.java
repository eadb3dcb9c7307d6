package io.kodama.operations.memory;

import io.kodama.operations.SampleBoard;
import io.kodama.operations.SampleBoardContractTest;
import java.time.InstantSource;

class MemorySampleBoardTest extends SampleBoardContractTest {

  private final MemorySampleBoard board = new MemorySampleBoard();

  @Override
  protected SampleBoard board(InstantSource clock) {
    return board;
  }
}
