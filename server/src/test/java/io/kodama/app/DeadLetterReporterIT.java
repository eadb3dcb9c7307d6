package io.kodama.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.ingest.IngestBatch.RejectedDraft;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.model.Draft;
import io.kodama.model.DraftRejection;
import io.kodama.platform.jobs.SkippedItemStore;
import java.time.Instant;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;

class DeadLetterReporterIT {

  @Test
  void shouldReportOnlyAMessageThatTheDatabaseRejects() {
    try (ChatDatabase database = TestPostgres.migrated()) {
      SkippedItemStore skipped = new SkippedItemStore(database);
      var reporter = new DeadLetterReporter(skipped, InstantSource.system());
      Draft draft = LateRejectionNotifierTest.draft(null);

      reporter.accept(new RejectedDraft(draft, DraftRejection.NOT_MEMBER, "no"));
      assertThat(skipped.summarize(Instant.EPOCH, 1)).isEmpty();

      reporter.accept(new RejectedDraft(draft, DraftRejection.UNSTORABLE, "no"));
      assertThat(skipped.summarize(Instant.EPOCH, 1))
          .extracting(SkippedItemStore.Summary::newest)
          .containsExactly("user " + draft.userId() + " in room " + draft.roomId());
    }
  }
}
