package io.kodama.core.intake;

import io.kodama.core.ingest.IngestLog;
import io.kodama.core.ingest.Receipt;
import io.kodama.model.Draft;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** An ingest log with one partition whose receipts come from the given function. */
public record StubIngestLog(Function<Draft, CompletionStage<Receipt>> responder)
    implements IngestLog {

  @Override
  public CompletionStage<Receipt> append(Draft draft) {
    return responder.apply(draft);
  }

  @Override
  public int partitions() {
    return 1;
  }

  @Override
  public boolean isReady() {
    return true;
  }

  @Override
  public void close() {}
}
