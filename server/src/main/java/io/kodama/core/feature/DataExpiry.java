package io.kodama.core.feature;

import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import io.kodama.platform.jobs.Job;
import java.time.Duration;
import java.util.List;

/** Runs the {@link Feature#expiryStatements} of all features, at startup and then hourly. */
public record DataExpiry(Database database, List<Feature> features) {

  public static final Job JOB = Job.of("data-expiry", Duration.ofHours(1));

  /** Runs each statement in its own transaction. Returns whether more rows may have expired. */
  public boolean runBatch() {
    boolean changed = false;
    for (Feature feature : features) {
      for (Sql statement : feature.expiryStatements()) {
        changed |= database.write(statement).updateAny();
      }
    }
    return changed;
  }
}
