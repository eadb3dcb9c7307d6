package io.kodama.client;

import io.kodama.client.frame.NewPost;
import java.util.List;
import java.util.UUID;

/**
 * Stores outgoing messages until the server acks them. The client never calls it concurrently, and
 * closes it on stop.
 */
public interface OutboxStore extends AutoCloseable {

  /** A message that is not yet acked. */
  record Pending(UUID clientId, String roomId, String content, String messageType) {

    /** Converts a message, dropping all options except its text and type. */
    public static Pending of(NewPost message) {
      return new Pending(
          message.clientId(), message.roomId(), message.content(), message.messageType());
    }

    public NewPost toPost() {
      return NewPost.to(roomId, content).withClientId(clientId).withType(messageType);
    }
  }

  /** Returns a store that does not survive a restart. */
  static OutboxStore inMemory() {
    return new MemoryOutboxStore();
  }

  /** Returns the pending messages in the order added. Called once at startup. */
  List<Pending> load();

  /** Stores a message. Returns once it is as durable as this store can make it. */
  void add(Pending message);

  /**
   * Returns the pending messages with all their options. Unless a store overrides this method and
   * {@link #addPost}, messages are sent without their options after a restart.
   */
  default List<NewPost> loadPosts() {
    return load().stream().map(Pending::toPost).toList();
  }

  /** Stores a message with all its options. */
  default void addPost(NewPost message) {
    add(Pending.of(message));
  }

  /** Removes a message that was acked or permanently rejected. Ignores unknown IDs. */
  void remove(UUID clientId);

  @Override
  void close();
}
