package io.kodama.core.balance;

import java.util.List;
import java.util.Optional;

/** Who works. Any thread; no call blocks but {@link #close}. */
public interface WorkerRoster extends AutoCloseable {

  /** This worker, unique to each start. */
  String workerId();

  /** Starts to say that this worker lives. Called once. */
  void join();

  /**
   * The workers that live as far as is known, this one among them, in no particular order; empty
   * when it was never known. The last known stay when they can no longer be asked for.
   */
  Optional<List<String>> live();

  boolean isReady();

  /**
   * Says that this worker goes, so that others need not wait for its silence. Blocks for two
   * seconds at most; idempotent.
   */
  @Override
  void close();
}
