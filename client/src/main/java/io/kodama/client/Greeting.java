package io.kodama.client;

import io.kodama.client.frame.Changes;
import io.kodama.client.frame.FrameHandler;
import io.kodama.client.frame.LiveEvent;
import io.kodama.client.frame.MarkedUnread;
import io.kodama.client.frame.Post;
import io.kodama.client.frame.PostPage;
import io.kodama.client.frame.ServerFrame;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Collects the first frames of a connection: the welcome or the errors sent instead, and any frames
 * batched with them.
 */
final class Greeting implements FrameHandler {

  private final List<ServerFrame.Refusal> refusals = new ArrayList<>();
  private final List<Consumer<FrameHandler>> more = new ArrayList<>();
  private ServerFrame.@Nullable Welcome welcome;
  private Map<String, Long> revs = Map.of();

  /** Returns the welcome, or null if it has not arrived or another frame came first. */
  ServerFrame.@Nullable Welcome welcome() {
    return welcome;
  }

  /** Returns the change revision of each room in the welcome. */
  Map<String, Long> revs() {
    return revs;
  }

  /** Returns whether any frame other than an error has arrived. */
  boolean isOver() {
    return welcome != null || !more.isEmpty();
  }

  /** Returns and clears the errors received so far. */
  List<ServerFrame.Refusal> takeRefusals() {
    List<ServerFrame.Refusal> taken = List.copyOf(refusals);
    refusals.clear();
    return taken;
  }

  /** Replays the frames that followed the welcome. */
  void replay(FrameHandler handler) {
    more.forEach(frame -> frame.accept(handler));
  }

  @Override
  public void onWelcome(ServerFrame.Welcome first, Map<String, Long> itsRevs) {
    if (isOver()) {
      more.add(handler -> handler.onWelcome(first, itsRevs));
    } else {
      welcome = first;
      revs = itsRevs;
    }
  }

  @Override
  public void onPost(Post post) {
    more.add(handler -> handler.onPost(post));
  }

  @Override
  public void onPage(String roomId, PostPage page) {
    more.add(handler -> handler.onPage(roomId, page));
  }

  @Override
  public void onChanges(Changes changes) {
    more.add(handler -> handler.onChanges(changes));
  }

  @Override
  public void onRoom(ServerFrame.RoomChange change, @Nullable Long rev) {
    more.add(handler -> handler.onRoom(change, rev));
  }

  @Override
  public void onUnread(MarkedUnread unread) {
    more.add(handler -> handler.onUnread(unread));
  }

  @Override
  public void onEvent(LiveEvent event) {
    more.add(handler -> handler.onEvent(event));
  }

  @Override
  public void onOther(ServerFrame frame) {
    if (frame instanceof ServerFrame.Refusal refusal && !isOver()) {
      refusals.add(refusal);
    } else {
      more.add(handler -> handler.onOther(frame));
    }
  }
}
