package io.kodama.platform.operations.memory;

import io.kodama.platform.operations.ProcessSample;
import io.kodama.platform.operations.ProcessSampleRegistry;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The sample registry of a single-process server. */
public final class MemoryProcessSampleRegistry implements ProcessSampleRegistry {

  private volatile List<ProcessSample> newest = List.of();

  @Override
  public CompletionStage<Void> publish(ProcessSample sample) {
    newest = List.of(sample);
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public CompletionStage<List<ProcessSample>> list() {
    return CompletableFuture.completedFuture(newest);
  }
}
