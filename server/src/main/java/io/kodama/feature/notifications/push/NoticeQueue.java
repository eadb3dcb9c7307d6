package io.kodama.feature.notifications.push;

import io.kodama.feature.notifications.store.NoticeStore.Due;
import io.kodama.model.PushKind;
import java.util.List;

/**
 * Between who finds notices due and who sends them, in whatever process: one queue for each kind,
 * so that a slow service holds up its own only. The notices themselves are in the store. What is
 * lost here, or waits longer than it was taken for, comes due again; so may what was sent, if that
 * could not be written down. Any thread; blocks.
 */
public interface NoticeQueue extends AutoCloseable {

  /** Most notices that are handed over and sent together. */
  int BATCH = 100;

  /** How many batches one process has in work at once, of each kind. */
  int BATCHES_AT_ONCE = 8;

  /** Takes a batch in. False when there is no room, or nobody to take it. */
  boolean put(PushKind kind, List<Due> notices) throws InterruptedException;

  /** Called once, on virtual threads: begins to take out what was put in. */
  void open(PushKind kind, Handler handler);

  /** Sends a batch. What it throws is logged, and its notices come due again. */
  interface Handler {
    void send(List<Due> notices) throws InterruptedException;
  }

  /** Nothing more is taken out; what is being sent is finished, within some seconds. */
  @Override
  void close();
}
