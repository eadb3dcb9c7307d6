package io.kodama.bench.peer;

import io.netty.channel.EventLoop;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Connected users in rooms of two. Reads block until the response has arrived. They return a
 * function that parses it, so that the generator's parsing does not count as the server's latency.
 */
interface Chat extends AutoCloseable {

  /** Receives what the server sends to one user, on one thread at a time. */
  interface Inbox {

    /** The inbox of a user whose rooms are silent. */
    Inbox NONE =
        new Inbox() {
          @Override
          public void onMessage(long stamp) {}

          @Override
          public void onRejected() {}
        };

    /** Receives the stamp of each message in the user's room, including the user's own. */
    void onMessage(long stamp);

    /** Reports that the server rejected a message of this user. Thread-safe. */
    void onRejected();
  }

  /**
   * A page of a room's history.
   *
   * @param cursor identifies the next older page
   */
  record Page(List<String> texts, String cursor) {}

  /** A chat with full-text search. */
  interface Searchable extends Chat {

    /** Returns the texts of the newest messages in the user's room that contain a word. */
    Supplier<List<String>> search(int user, String word, int limit) throws IOException;
  }

  /** Returns the event loop on which a user sends. */
  EventLoop loop(int user);

  /**
   * Sends a text of {@link MessageTexts} without waiting for a response. Call on the user's loop.
   */
  void send(int user, String text);

  /**
   * Reads a page of the user's room.
   *
   * @param cursor null for the newest page
   */
  Supplier<Page> readHistory(int user, @Nullable String cursor, int limit) throws IOException;

  @Override
  void close();
}
