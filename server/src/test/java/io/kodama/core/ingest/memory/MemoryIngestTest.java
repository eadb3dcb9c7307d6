package io.kodama.core.ingest.memory;

import static io.kodama.core.ingest.TestDrafts.drafts;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.ingest.IngestBatch;
import io.kodama.core.ingest.IngestConfig;
import io.kodama.core.ingest.IngestContractTest;
import io.kodama.core.ingest.IngestLog;
import io.kodama.core.ingest.IngestSource;
import io.kodama.core.ingest.PartitionReader;
import io.kodama.core.ingest.Receipt;
import io.kodama.model.DraftRejection;
import io.kodama.platform.telemetry.Metrics;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MemoryIngestTest extends IngestContractTest {

  private Metrics metrics = new Metrics();
  private MemoryIngestLog log = new MemoryIngestLog(CONFIG, metrics);

  @AfterEach
  void close() {
    log.close();
    metrics.close();
  }

  @Override
  protected IngestLog log() {
    return log;
  }

  @Override
  protected IngestSource source() {
    return log;
  }

  @Override
  protected void reopen(IngestConfig config) {
    close();
    metrics = new Metrics();
    log = new MemoryIngestLog(config, metrics);
  }

  @Override
  protected void stall() {
    // Without a reader, nothing is committed.
  }

  @Test
  void shouldAckOnlyCommittedDrafts() throws Exception {
    var receipts = append(drafts(ROOM, 0, 3));
    try (PartitionReader reader = source().open(0)) {
      IngestBatch batch = takeBatch(reader, 10);
      assertThat(receipts).allSatisfy(receipt -> assertThat(receipt).isNotDone());

      batch.settle(
          List.of(
              new IngestBatch.RejectedDraft(
                  batch.drafts().get(1), DraftRejection.NOT_MEMBER, "no member")));
    }
    assertThat(receipts.stream().map(r -> r.getNow(null)))
        .containsExactly(
            new Receipt.Durable(),
            new Receipt.Refused(DraftRejection.NOT_MEMBER),
            new Receipt.Durable());
  }

  @Test
  void shouldLetAReaderFinishWhileClosing() throws Exception {
    var receipts = append(drafts(ROOM, 0, 300));
    try (PartitionReader reader = source().open(0)) {
      Thread closing = Thread.ofVirtual().start(log::close);
      takeAndSettle(reader, 300);
      closing.join();
    }
    assertThat(receipts)
        .allSatisfy(receipt -> assertThat(receipt.getNow(null)).isEqualTo(durable()));
  }
}
