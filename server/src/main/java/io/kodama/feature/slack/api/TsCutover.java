package io.kodama.feature.slack.api;

import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import io.kodama.platform.ids.IdGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/**
 * The time after which a committed message has its room's offset in its {@link SlackTs}. Release
 * 0.3.0 added no offset, and bots store the values, so the time is chosen once. It is compared with
 * the time in the message's ID, which every store and backup keeps. Thread-safe and blocking.
 */
public record TsCutover(ChatDatabase database) {
  /** Covers clock skew, and the requests on other nodes that have just found no cutover. */
  public static final Duration CLUSTER_DELAY = Duration.ofMinutes(1);

  private static final String KEY = "slack.ts-cutover";
  private static final Sql GET_TIME = Sql.of("get_time");

  /**
   * Returns the cutover. Runs no query once it is known.
   *
   * @param delay how far ahead it is, if this call chooses it
   */
  public Instant getOrChoose(Duration delay) {
    return database
        .installation()
        .findConstant(KEY)
        .map(Instant::parse)
        .orElseGet(() -> choose(delay));
  }

  private Instant choose(Duration delay) {
    long highestId = database.getHighestLocalMessageId();
    Instant now = database.query(GET_TIME).single(row -> SqlValues.instant(row, 1));
    // The clock may have been set back since the newest message.
    Instant cutover =
        highestId == 0 && !database.needsRemoteStore()
            ? Instant.EPOCH
            : Collections.max(List.of(now, IdGenerator.timeOf(highestId))).plus(delay);
    return Instant.parse(database.installation().getOrSet(KEY, cutover.toString()));
  }
}
