package io.kodama.feature.importexport.imports;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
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

  List<UUID> references() {
    if (root == null) {
      return quoted == null ? List.of() : List.of(quoted);
    }
    return quoted == null ? List.of(root) : List.of(root, quoted);
  }

  /**
   * @param number distinguishes messages with the same source id, from 1
   */
  static UUID idOf(ImportSource source, String sourceRoomId, String message, int number) {
    return UUID.nameUUIDFromBytes(
        (source.name() + "\n" + sourceRoomId + "\n" + message + "\n" + number)
            .getBytes(StandardCharsets.UTF_8));
  }
}
