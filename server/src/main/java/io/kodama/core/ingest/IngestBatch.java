package io.kodama.core.ingest;

import io.kodama.model.Draft;
import io.kodama.model.DraftRejection;
import java.util.List;

/**
 * An ordered batch of drafts. Settled once, after its outcome is committed. Used by the reader's
 * thread.
 */
public interface IngestBatch {

  /** Returns the drafts in append order. May be empty. */
  List<Draft> drafts();

  /**
   * Acknowledges the batch after its transaction has committed. The batch is not redelivered unless
   * a crash or connection loss follows immediately. Every draft that is not listed has been stored,
   * by this or an earlier attempt. Each rejection is reported to the sender. An {@link
   * DraftRejection#UNSTORABLE} draft is first written durably to the dead-letter queue, with its
   * reason.
   */
  void settle(List<RejectedDraft> rejected);

  /**
   * A draft that was not stored.
   *
   * @param detail the database error, for the operator; never shown to users
   */
  record RejectedDraft(Draft draft, DraftRejection reason, String detail) {}
}
