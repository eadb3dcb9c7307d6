package io.kodama.client;

import io.kodama.client.frame.Block;
import io.kodama.client.frame.CallSignal;
import io.kodama.client.frame.Changes;
import io.kodama.client.frame.EphemeralMessage;
import io.kodama.client.frame.Head;
import io.kodama.client.frame.MarkedUnread;
import io.kodama.client.frame.Message;
import io.kodama.client.frame.Post;
import io.kodama.client.frame.RoomCall;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.http.ProblemException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Receives a client's events.
 *
 * <p>All calls for one client are made in order on one thread, and a slow listener slows reading
 * from the socket. A listener must not block on a future of the same client, because that thread
 * also completes it. Exceptions are passed to {@link #onError}.
 */
public interface KodamaListener {

  /**
   * Called with the next message of a room, in {@code seq} order, exactly once and without gaps.
   */
  default void onMessage(Message message) {}

  /**
   * Called with the next message, including its current edits, reactions and relations. The default
   * implementation calls {@link #onMessage}.
   */
  default void onPost(Post post) {
    onMessage(post.message());
  }

  /**
   * Called with the current state of previously delivered messages that were edited, deleted,
   * reacted to, replied to or pinned. Requires {@linkplain KodamaClient.Builder#changes changes to
   * be enabled}.
   *
   * <p>States may be repeated or stale; the higher {@code rev} wins, as implemented by {@link
   * Post#updated}. Applying all of them gives the same result as reloading the room, even after a
   * disconnect.
   */
  default void onChanges(Changes changes) {}

  /**
   * Called when the server permanently rejects a {@link KodamaClient#change}. Timelines revert to
   * the server's state.
   */
  default void onRefused(Change change, ProblemException reason) {}

  /**
   * Called when the server was restored from a backup that is older than the messages or changes
   * already delivered for a room. Some messages may now be different or missing, so reload stored
   * messages with {@link KodamaClient#history}. Delivery continues after {@code lastSeq}.
   */
  default void onRestored(String roomId, long lastSeq) {}

  default void onRead(ServerFrame.Read read) {}

  /** Called when the user marks messages as unread. Requires changes to be enabled. */
  default void onUnread(MarkedUnread unread) {}

  /**
   * Called with the new revision of the user's sidebar. Requires {@link
   * KodamaClient.Builder#sidebar}. Not repeated after a reconnect.
   */
  default void onSidebar(long rev) {}

  /**
   * Called with the state of each room that {@link KodamaClient#focus} adds, and again after a
   * reconnect. The client fetches missing messages and changes itself. Requires {@link
   * KodamaClient.Builder#head}.
   */
  default void onHead(Head head) {}

  /**
   * Called with a bot's message to this user only. Requires {@link KodamaClient.Builder#ephemeral}.
   * Messages sent while disconnected are lost.
   */
  default void onEphemeral(EphemeralMessage message) {}

  /**
   * Override this instead of {@link #onEphemeral(EphemeralMessage)} to receive the message's
   * {@linkplain Post#blocks blocks}.
   */
  default void onEphemeral(EphemeralMessage message, List<Block> blocks) {
    onEphemeral(message);
  }

  /**
   * Called when a call starts, changes or ends. Requires {@link KodamaClient.Builder#calls}. Calls
   * in progress are repeated after a reconnect, but an end while disconnected is not. See {@link
   * Calls#current}.
   */
  default void onCall(RoomCall call) {}

  /** Called after each {@link #onCall} while any users have declined and not joined since. */
  default void onCallDeclined(RoomCall call, List<String> userIds) {}

  /** Called with the signals of each sender in order, at most once. */
  default void onSignal(CallSignal signal) {}

  /**
   * Called when the server rejects a {@link Calls#signal}. {@code NOT_FOUND} means that this
   * connection or the session {@code to} is not in the call.
   */
  default void onSignalRefused(String callId, @Nullable String to, RefusedException reason) {}

  default void onTyping(ServerFrame.Typing typing) {}

  default void onPresence(ServerFrame.Presence presence) {}

  default void onRoomChange(ServerFrame.RoomChange change) {}

  default void onState(ConnectionState state) {}

  /** Called for a failure that no future reports. The client continues. */
  default void onError(Throwable error) {}
}
