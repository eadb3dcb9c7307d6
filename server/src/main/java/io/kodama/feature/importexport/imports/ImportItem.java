package io.kodama.feature.importexport.imports;

import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A message of the export.
 *
 * @param root the id of its thread's root message; null for none
 * @param quoted the id of the message that it quotes; null for none
 */
record ImportItem(UUID id, @Nullable UUID root, @Nullable UUID quoted, SourceMessage message) {

  /** Returns the id of a part, for a source message that is split into several messages. */
  UUID part(int number) {
    return number == 0
        ? id
        : UUID.nameUUIDFromBytes((id + "/" + number).getBytes(StandardCharsets.UTF_8));
  }

  Stream<UUID> references() {
    return Stream.of(root, quoted).filter(Objects::nonNull).map(Objects::requireNonNull);
  }

  /**
   * @param number distinguishes messages with the same source id, from 1
   */
  static UUID idOf(ImportSource source, String sourceRoomId, String message, int number) {
    return UUID.nameUUIDFromBytes(
        "%s\n%s\n%s\n%d"
            .formatted(source.name(), sourceRoomId, message, number)
            .getBytes(StandardCharsets.UTF_8));
  }
}
