package io.kodama.feature.linkpreviews;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.api.CoreStores;
import io.kodama.core.intake.MessageSubmission;
import io.kodama.feature.attachments.BlockFileStore;
import io.kodama.model.Attachment;
import io.kodama.model.FileId;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes the files that a message's blocks show its attachments, so that deletion, holds, exports
 * and forwards cover them. A new message takes an unused upload of its bot. Any other file is
 * copied, as for a forward. Thread-safe and blocking.
 */
public record MessageImages(CoreStores stores, LongSupplier ids) {
  /** Returns a new message with the files of its blocks. */
  public MessageSubmission attach(UserId bot, MessageSubmission message) {
    MessageExtras extras = message.options().preset();
    if (extras.blocks() == null) {
      return message;
    }
    var key = new MessageKey(Objects.requireNonNull(message.roomId()), bot, message.clientId());
    Set<FileId> files = new LinkedHashSet<>(message.fileIds());
    String blocks =
        bind(
            extras.blocks(),
            key,
            files,
            source ->
                files.contains(source) || store().claim(source, key)
                    ? Optional.of(source)
                    : store().copy(source, ids.getAsLong(), key));
    return message.with(List.copyOf(files), extras.withBlocks(blocks));
  }

  /** Returns the new blocks of a message. The change that stores them attaches their files. */
  public @Nullable String prepareUpdate(Message current, @Nullable String blocks) {
    MessageKey key = MessageKey.of(current);
    return bind(
        blocks,
        key,
        new HashSet<>(),
        source ->
            store()
                .findAttached(source, current)
                .or(() -> store().copy(source, ids.getAsLong(), key)));
  }

  /**
   * @param files receives the files of the message
   * @param acquire returns the message's file for a source, or empty if the bot may not show it
   */
  private @Nullable String bind(
      @Nullable String blocks,
      MessageKey key,
      Set<FileId> files,
      Function<FileId, Optional<FileId>> acquire) {
    return BlockImages.edit(
        blocks,
        tree -> {
          BlockImages images = new BlockImages(stores.database());
          ImageOwner owner = ownerOf(key);
          Map<FileId, Optional<FileId>> acquired = new HashMap<>();
          for (BlockImages.Element image : images.elementsOf(tree)) {
            ObjectNode json = image.json();
            Optional<FileId> source = image.source().file().map(ImageSource.BotFile::id);
            if (source.isEmpty()) {
              json.put("url", images.pathOf(image.source(), owner));
              continue;
            }
            FileId file =
                acquired
                    .computeIfAbsent(
                        source.get(),
                        id ->
                            files.size() < Attachment.MAX_WITH_BLOCKS || files.contains(id)
                                ? acquire.apply(id)
                                : Optional.empty())
                    .orElse(null);
            if (file == null) {
              json.remove(List.of("url", "file_id"));
            } else {
              files.add(file);
              json.put("url", images.pathOf(ImageSource.ofFile(key.userId(), file), owner))
                  .put("file_id", file.toString());
            }
          }
        });
  }

  private ImageOwner ownerOf(MessageKey key) {
    return new ImageOwner.StoredMessage(
        key,
        stores
            .rooms()
            .find(key.roomId())
            .filter(room -> room.type() == RoomType.CHANNEL)
            .isPresent());
  }

  private BlockFileStore store() {
    return new BlockFileStore(stores.database());
  }
}
