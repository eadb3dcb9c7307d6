package io.kodama.core.feature;

import io.kodama.model.i18n.TextKey;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import io.kodama.platform.jobs.ItemGuard;
import io.kodama.platform.jobs.Job;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** Runs the {@link Feature#expiryStatements} of all features, at startup and then hourly. */
public record DataExpiry(Database database, List<Feature> features, ItemGuard guard) {

  public static final Job JOB =
      Job.of("data-expiry", Duration.ofHours(1)).skipping(TextKey.SKIPPED_CLEANUP);

  /** Runs each statement in its own transaction. Returns whether more rows may have expired. */
  public boolean runBatch() {
    AtomicBoolean changed = new AtomicBoolean();
    guard.forEach(
        features.stream().flatMap(feature -> feature.expiryStatements().stream()).toList(),
        Sql::name,
        statement -> changed.compareAndSet(false, database.write(statement).updateAny()));
    return changed.get();
  }
}
