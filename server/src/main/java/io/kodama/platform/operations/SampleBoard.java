package io.kodama.platform.operations;

import java.util.List;
import java.util.concurrent.CompletionStage;

/** Where every process puts its newest sample, and finds those of the others. Any thread. */
public interface SampleBoard {

  /** Replaces this process's sample; forgotten half a minute later unless replaced again. */
  CompletionStage<Void> post(ProcessSample sample);

  /** The newest sample of each process that lives, by process id. */
  CompletionStage<List<ProcessSample>> all();
}
