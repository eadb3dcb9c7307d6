package io.kodama.core.store.cassandra;

import io.kodama.model.MessageKey;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * Hashes the sender and client ID of a message into a key that takes much less space within its
 * room.
 *
 * <p>Senders choose client IDs, so the hash must resist deliberate mass collisions. Occasional
 * collisions are harmless, because each match is compared with the message.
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
      throw new IllegalStateException("SHA-256 is not available in this Java runtime", e);
    }
  }
}
