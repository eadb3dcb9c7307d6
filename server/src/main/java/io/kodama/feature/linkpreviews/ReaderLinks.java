package io.kodama.feature.linkpreviews;

import io.kodama.core.store.Credential;
import io.kodama.core.store.Viewer;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageExtras.Link;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Database;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Adds a reader's key to the paths of the images in a message or a view. Like a file link, a key is
 * valid for one to two hours and stays the same within an hour, so that browsers and the history
 * cache can reuse it. Thread-safe. The first image reads the database.
 */
final class ReaderLinks {
  private static final Duration LIFETIME = Duration.ofHours(2);
  private static final String NO_ROOM = "0";

  /** Quotes are escaped inside JSON strings, so this matches no text. */
  private static final Pattern BLOCK_IMAGE =
      Pattern.compile("(?<=\"url\":\")" + BlockImages.PREFIX + "[^\"]+");

  private final Database database;
  private final InstantSource clock;
  private volatile @Nullable ImageTokens tokens;

  ReaderLinks(Database database, InstantSource clock) {
    this.clock = clock;
    this.database = database;
  }

  /**
   * The contents of a key. The caller must check that the credential and its owner still have
   * access.
   *
   * @param room null for a view
   * @param notBefore the start of the hour in which it was issued
   */
  record Key(@Nullable RoomId room, long seq, Instant notBefore, Credential credential) {}

  /** Replaces the keys of any other reader. */
  Message addKeys(Viewer reader, Message message) {
    MessageExtras extras = message.extras();
    String blocks = extras.blocks();
    String fields = fields(reader, message.roomId().toString(), message.seq());
    return message.with(
        extras
            .withBlocks(
                blocks == null
                    ? null
                    : BLOCK_IMAGE.matcher(blocks).replaceAll(url -> sign(url.group(), fields)))
            .withLinks(extras.links().stream().map(link -> sign(link, fields)).toList()));
  }

  /** Adds a key to the path of an image in a view. */
  String addKey(Viewer reader, String path) {
    return sign(path, fields(reader, NO_ROOM, 0));
  }

  private String fields(Viewer reader, String room, long seq) {
    return String.join(
        ".",
        room,
        Long.toString(seq),
        Long.toString(clock.instant().truncatedTo(ChronoUnit.HOURS).getEpochSecond()),
        reader.credential().encode());
  }

  private Link sign(Link link, String fields) {
    String image = link.imageUrl();
    return image == null
        ? link
        : new Link(link.url(), link.title(), link.description(), link.site(), sign(image, fields));
  }

  private String sign(String url, String fields) {
    String path = url.split("\\?", 2)[0];
    return path + "?key=" + fields + "." + signature(path, fields);
  }

  /** Returns empty if the key has expired or is not for this path. */
  Optional<Key> verify(String path, String key) {
    int end = key.lastIndexOf('.');
    String fields = key.substring(0, Math.max(0, end));
    if (!MessageDigest.isEqual(
        signature(path, fields).getBytes(StandardCharsets.UTF_8),
        key.substring(end + 1).getBytes(StandardCharsets.UTF_8))) {
      return Optional.empty();
    }
    String[] parts = fields.split("\\.", 4);
    return Optional.of(
            new Key(
                parts[0].equals(NO_ROOM) ? null : new RoomId(Long.parseLong(parts[0])),
                Long.parseLong(parts[1]),
                Instant.ofEpochSecond(Long.parseLong(parts[2])),
                Credential.parse(parts[3])))
        .filter(found -> clock.instant().isBefore(found.notBefore().plus(LIFETIME)));
  }

  private String signature(String path, String fields) {
    ImageTokens current = tokens;
    if (current == null) {
      current = new BlockImages(database).tokens();
      tokens = current;
    }
    return current.signatureOf("reader " + path + " " + fields);
  }
}
