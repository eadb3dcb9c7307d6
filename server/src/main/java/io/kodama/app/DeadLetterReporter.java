package io.kodama.app;

import io.kodama.core.ingest.IngestBatch.RejectedDraft;
import io.kodama.model.Draft;
import io.kodama.model.DraftRejection;
import io.kodama.model.i18n.TextKey;
import io.kodama.platform.jobs.SkippedItemStore;
import java.time.InstantSource;
import java.util.function.Consumer;

/** Reports an acknowledged message that a worker could not store as a health problem. Blocks. */
record DeadLetterReporter(SkippedItemStore skipped, InstantSource clock)
    implements Consumer<RejectedDraft> {

  @Override
  public void accept(RejectedDraft rejected) {
    if (rejected.reason() == DraftRejection.UNSTORABLE) {
      Draft draft = rejected.draft();
      String key = "user " + draft.userId() + " in room " + draft.roomId();
      skipped.put("partition", TextKey.SKIPPED_MESSAGE, key, clock.instant());
    }
  }
}
