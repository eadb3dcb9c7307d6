package io.kodama.feature.linkpreviews;

import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Duration;
import java.time.Instant;

/** The content that shows an image of a block. The image's path ends with its owner. */
public sealed interface ImageOwner {
  /**
   * @param inChannel whether users could preview the room when the path was issued
   */
  record StoredMessage(MessageKey key, boolean inChannel) implements ImageOwner {}

  /** The server does not store it, so its images expire. */
  record EphemeralMessage(RoomId room, UserId reader, Instant expiresAt) implements ImageOwner {
    public static final Duration LIFETIME = Duration.ofDays(1);
  }

  /** A modal or a Home tab. */
  record View(UserId reader) implements ImageOwner {}
}
