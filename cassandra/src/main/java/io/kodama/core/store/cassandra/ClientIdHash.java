package io.kodama.core.store.cassandra;

import io.kodama.model.MessageKey;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * What stands for the sender and client id of a message within its room: half the room of both.
 * Senders choose client ids, hence a hash for which nobody finds many that are equal; that some are
 * does no harm, as each is compared with the message.
 */
final class ClientIdHash {

  private ClientIdHash() {}

  static long of(MessageKey key) {
    ByteBuffer text =
        ByteBuffer.allocate(3 * Long.BYTES)
            .putLong(key.userId().value())
            .putLong(key.clientId().getMostSignificantBits())
            .putLong(key.clientId().getLeastSignificantBits());
    try {
      return ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(text.array())).getLong();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }
}
