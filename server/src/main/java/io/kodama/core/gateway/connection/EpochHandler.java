package io.kodama.core.gateway.connection;

import io.kodama.core.gateway.rooms.MessageChangeDispatcher;
import io.kodama.core.gateway.rooms.RoomFeeds;
import io.kodama.core.protocol.CloseCode;
import io.kodama.core.protocol.EpochFrames;
import io.kodama.core.store.EpochChange;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.changes.DatabaseEpochs;
import io.kodama.model.RoomId;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the gateway and its clients to a new {@linkplain EpochChange epoch}. If the database has
 * everything that the gateway delivered, the connections stay open and receive an {@code epoch}
 * frame before any newer message. Otherwise the feeds are rewound and all connections are closed.
 * Each client then learns from its next welcome what it has lost. Thread-safe.
 */
public final class EpochHandler implements DatabaseEpochs.Listener {

  private static final Logger LOG = LoggerFactory.getLogger(EpochHandler.class);
  private static final Job JOB = Job.delayed("restore-detection", Duration.ofSeconds(1));

  private final ConnectionRegistry connections;
  private final RoomFeeds feeds;
  private final MessageChangeDispatcher revisions;
  private volatile @Nullable DatabaseEpochs epochs;
  private volatile long current = EpochChange.NO_EPOCH;

  public EpochHandler(
      ConnectionRegistry connections, RoomFeeds feeds, MessageChangeDispatcher revisions) {
    this.connections = connections;
    this.feeds = feeds;
    this.revisions = revisions;
  }

  public void start(DatabaseEpochs source, JobRunner jobs) {
    epochs = source;
    source.start();
    source.listen(this);
    jobs.onChange(JOB, source.changes(), source::refresh);
  }

  /** Returns the epoch of the feeds' positions. */
  long current() {
    return current;
  }

  /** Returns the epoch fields for a welcome. Runs a query only if the client has another epoch. */
  EpochChange since(@Nullable Long clientEpoch, Supplier<Collection<RoomId>> rooms) {
    DatabaseEpochs source = epochs;
    long epoch = current;
    if (source == null
        || epoch == EpochChange.NO_EPOCH
        || clientEpoch == null
        || clientEpoch == EpochChange.NO_EPOCH
        || clientEpoch == epoch) {
      return EpochChange.none(epoch);
    }
    EpochChange change = source.since(clientEpoch, rooms.get());
    if (change.epoch() != current) {
      source.refresh();
    }
    return change;
  }

  @Override
  public Collection<RoomId> rooms() {
    return feeds.rooms();
  }

  @Override
  public void onEpochChange(EpochChange change, Map<RoomId, RoomHead> heads) {
    int rewound = feeds.rewind(change, heads);
    current = change.epoch();
    if (rewound > 0 || change.isEpochLost()) {
      LOG.warn(
          "A restore or failover of the database lost delivered messages or changes in up to {} rooms. Reconnecting all clients.",
          rewound);
      forEachConnection(connection -> connection.close(CloseCode.RESTARTING));
    } else {
      forEachConnection(connection -> announce(connection, change));
    }
    // The inbox has dropped the hints of processes that reached the epoch first.
    feeds.compare(heads, true);
    revisions.compare(heads);
  }

  /** Runs an action on the event loop of each open connection from an earlier epoch. */
  private void forEachConnection(Consumer<GatewayConnection> action) {
    long epoch = current;
    connections.forEachOnLoop(
        connection -> {
          if (connection.enterEpoch(epoch)) {
            action.accept(connection);
          }
        });
  }

  private static void announce(GatewayConnection connection, EpochChange change) {
    Map<RoomId, RoomHead> surviving = new HashMap<>();
    for (RoomId room : connection.subscriptions().rooms()) {
      // A subscription starts at the stored head, which can be ahead of its feed.
      if (change.hasLost(room, connection.subscriptions().initialHead(room))) {
        connection.close(CloseCode.RESTARTING);
        return;
      }
      RoomHead head = change.surviving().get(room);
      if (head != null && surviving.size() < HandshakeHandler.MAX_WELCOME_ROOMS) {
        surviving.put(room, head);
      }
    }
    if (connection.usesEpochs()) {
      connection.send(EpochFrames.epoch(new EpochChange(change.epoch(), false, surviving)));
    }
  }
}
