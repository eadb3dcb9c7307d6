package io.kodama.feature.importexport.imports;

import io.kodama.feature.importexport.imports.SourceExtras.SourceForward;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Links imported forwards to their original messages. Runs last, because an original can be in any
 * room.
 */
record ForwardLinker(ImportDependencies ports, ImportSource source) {

  private record Position(RoomId room, long seq) {}

  /** Does nothing unless the original has been imported into a channel. */
  void link(SourceMessage message) {
    SourceForward forward = message.extras().forward();
    Position original = forward == null ? null : find(forward.room(), forward.message());
    if (original == null || !isChannel(original.room())) {
      return;
    }
    Position copy = find(message.room(), message.id());
    if (copy != null) {
      ports.imports().linkForward(copy.room(), copy.seq(), original.room(), original.seq());
    }
  }

  private boolean isChannel(RoomId id) {
    return ports.rooms().find(id).filter(room -> room.type() == RoomType.CHANNEL).isPresent();
  }

  private @Nullable Position find(@Nullable String sourceRoom, @Nullable String message) {
    if (sourceRoom == null || message == null) {
      return null;
    }
    Long mapped =
        ports.imports().findMappings(ImportStore.Kind.ROOM, List.of(sourceRoom)).get(sourceRoom);
    if (mapped == null) {
      return null;
    }
    RoomId room = new RoomId(mapped);
    UUID id = ImportItem.idOf(source, sourceRoom, message, 1);
    Long seq = ports.imports().findImportedMessages(room, List.of(id)).get(id);
    return seq == null ? null : new Position(room, seq);
  }
}
