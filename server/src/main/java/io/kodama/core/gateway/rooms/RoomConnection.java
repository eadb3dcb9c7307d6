package io.kodama.core.gateway.rooms;

import io.kodama.core.gateway.call.CallConnection;
import io.kodama.core.gateway.live.LiveSession;
import io.kodama.core.gateway.socket.ProtocolConnection;
import io.kodama.core.gateway.socket.SocketWriter;
import io.kodama.core.store.Viewer;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.config.GatewayConfig;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The part of a connection that rooms need. Confined to its event loop unless stated otherwise. */
public abstract class RoomConnection extends ProtocolConnection implements CallConnection {

  private final LoopShard shard;

  protected RoomConnection(
      long id,
      SocketWriter writer,
      GatewayConfig config,
      Duration tickPeriod,
      Metrics metrics,
      LoopShard shard) {
    super(id, writer, config, tickPeriod, metrics);
    this.shard = shard;
  }

  @Override
  public final LoopShard shard() {
    return shard;
  }

  @Override
  protected final void scheduleFlush() {
    shard.flushSoon(this);
  }

  /** Returns the user of a connection that must be open. */
  protected abstract UserId userId();

  /** Returns whether the connection is open and belongs to a user. */
  protected abstract boolean isUser(UserId user);

  /** Returns null before the welcome and after closing. */
  protected abstract @Nullable Viewer viewer();

  /** Returns the room subscriptions, which exist from the welcome until closing. */
  protected abstract RoomSubscriptions subscriptions();

  /**
   * Applies a change of the user's rooms, immediately or right after the welcome.
   *
   * @return false if it will never be applied because the connection is closing
   */
  protected abstract boolean applyRoomChange(Runnable change);

  /** Unsubscribes from a room that the user has left. Returns false if it was not subscribed. */
  protected abstract boolean leaveRoom(RoomId room);

  /** See {@link LiveSession#verifyChannels}. */
  protected abstract void verifyWatchedChannels(Predicate<RoomId> hasChanged);
}
