package io.kodama.feature.linkpreviews;

import io.kodama.model.FileId;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The signed contents of an image's path.
 *
 * @param target a URL without a fragment, or a {@link BotFile}
 * @param owner null before the blocks are written, and in the paths of 0.4.0
 */
record ImageSource(String target, @Nullable ImageOwner owner) {
  private static final Pattern FILE = Pattern.compile("(\\d+)/(\\d+)");

  /** A file, and the bot that shows it. */
  record BotFile(UserId bot, FileId id) {}

  static ImageSource ofFile(UserId bot, FileId file) {
    return new ImageSource(bot + "/" + file, null);
  }

  /** Returns empty for an external image. */
  Optional<BotFile> file() {
    Matcher file = FILE.matcher(target);
    return file.matches()
        ? Optional.of(new BotFile(user(file.group(1)), new FileId(Long.parseLong(file.group(2)))))
        : Optional.empty();
  }

  String encode() {
    return switch (owner) {
      case null -> target;
      case ImageOwner.StoredMessage(MessageKey key, boolean inChannel) ->
          join(inChannel ? "c" : "m", key.roomId(), key.userId(), key.clientId());
      case ImageOwner.EphemeralMessage(RoomId room, UserId reader, Instant expiresAt) ->
          join("e", room, reader, expiresAt.getEpochSecond());
      case ImageOwner.View(UserId reader) -> join("v", reader);
    };
  }

  private String join(Object... parts) {
    return Stream.of(parts)
        .map(Object::toString)
        .collect(Collectors.joining("#", target + "#", ""));
  }

  /** Reads a result of {@link #encode}, whose signature the caller has verified. */
  static ImageSource decode(String text) {
    String[] parts = text.split("#", -1);
    return new ImageSource(parts[0], parts.length == 1 ? null : decodeOwner(parts));
  }

  private static ImageOwner decodeOwner(String[] parts) {
    if (parts[1].equals("v")) {
      return new ImageOwner.View(user(parts[2]));
    }
    RoomId room = new RoomId(Long.parseLong(parts[2]));
    UserId user = user(parts[3]);
    return parts[1].equals("e")
        ? new ImageOwner.EphemeralMessage(
            room, user, Instant.ofEpochSecond(Long.parseLong(parts[4])))
        : new ImageOwner.StoredMessage(
            new MessageKey(room, user, UUID.fromString(parts[4])), parts[1].equals("c"));
  }

  private static UserId user(String id) {
    return new UserId(Long.parseLong(id));
  }
}
