package io.kodama.verify.run;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Row;
import io.kodama.verify.history.Event;
import io.kodama.verify.history.EventLog;
import io.kodama.verify.workload.MarkedTexts;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * Scans Cassandra for leftover message texts. Messages that have moved back to PostgreSQL are
 * erased from Cassandra shortly afterwards, and rows beyond a room's last sequence number are not
 * messages.
 *
 * @param database provides each room's last sequence number and the pending erasures
 * @param port the port of one node
 */
record CassandraTextScanner(PostgresTextScanner database, int port) {

  private static final String TABLE = "kodama.messages";
  private static final Duration ERASURE_TIMEOUT = Duration.ofMinutes(1);

  /** Records which marked texts are in Cassandra. */
  void scan(MarkedTexts wordings, EventLog journal) throws SQLException, InterruptedException {
    awaitErasures();
    Map<Long, Long> lastSeqs = new HashMap<>();
    try (Connection connection = database.connect();
        PreparedStatement rooms =
            connection.prepareStatement("SELECT room_id, last_seq FROM rooms");
        ResultSet rows = rooms.executeQuery()) {
      while (rows.next()) {
        lastSeqs.put(rows.getLong(1), rows.getLong(2));
      }
    }
    Set<Long> found = new TreeSet<>();
    try (CqlSession session =
        CqlSession.builder()
            .addContactPoint(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
            .withLocalDatacenter("datacenter1")
            .build()) {
      for (Row row : session.execute("SELECT room, seq, content FROM " + TABLE)) {
        String text = row.getString("content");
        if (text != null && row.getLong("seq") <= lastSeqs.getOrDefault(row.getLong("room"), 0L)) {
          found.addAll(wordings.findAll(text));
        }
      }
    }
    journal.write(at -> new Event.StoredTexts(at, "Cassandra's " + TABLE, List.copyOf(found)));
  }

  /** Waits for pending erasures. Anything left after the timeout is reported by the scan. */
  private void awaitErasures() throws SQLException, InterruptedException {
    long deadline = System.nanoTime() + ERASURE_TIMEOUT.toNanos();
    try (Connection connection = database.connect();
        PreparedStatement pending =
            connection.prepareStatement("SELECT EXISTS (SELECT FROM remote_erasures)")) {
      boolean hasPending = true;
      while (hasPending && System.nanoTime() - deadline < 0) {
        try (ResultSet row = pending.executeQuery()) {
          hasPending = row.next() && row.getBoolean(1);
        }
        TimeUnit.MILLISECONDS.sleep(500);
      }
    }
  }
}
