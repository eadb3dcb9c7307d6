package io.kodama.platform.operations;

import java.util.List;
import java.util.concurrent.CompletionStage;

/** Shares the newest sample of each process with the other processes. Thread-safe. */
public interface ProcessSampleRegistry {

  /** Replaces this process's sample. It expires after 30 seconds unless replaced again. */
  CompletionStage<Void> publish(ProcessSample sample);

  /** Returns the newest sample of each live process, ordered by process id. */
  CompletionStage<List<ProcessSample>> list();
}
