package io.kodama.feature.linkpreviews;

import io.kodama.core.api.CoreStores;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.store.Chunk;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.MessageChangeStore.Outcome;
import io.kodama.core.store.Range;
import io.kodama.model.Attachment;
import io.kodama.model.Message;
import io.kodama.model.i18n.TextKey;
import io.kodama.platform.jobs.ItemGuard;
import io.kodama.platform.jobs.Job;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Consumer;

/**
 * Attaches the files that messages of 0.4.0 show in their blocks. It is not a migration, because
 * messages can be in Cassandra. Idempotent; resumes at the unfinished room.
 */
final class ImageUpgrade {
  static final Job JOB =
      Job.of("block-image-upgrade", Duration.ofSeconds(30)).skipping(TextKey.SKIPPED_BLOCK_IMAGES);

  private final CoreStores stores;
  private final MessageImages images;
  private final ImageUpgradeStore progress;
  private final Consumer<RoomSignal> publisher;
  private final ItemGuard guard;
  private final InstantSource clock;
  private volatile boolean isDone;

  ImageUpgrade(
      MessageImages images, Consumer<RoomSignal> publisher, ItemGuard guard, InstantSource clock) {
    this.stores = images.stores();
    this.images = images;
    this.progress = new ImageUpgradeStore(stores.database());
    this.publisher = publisher;
    this.guard = guard;
    this.clock = clock;
  }

  /** Upgrades one room. Returns whether there may be more. */
  boolean runBatch() {
    if (isDone) {
      return false;
    }
    if (!progress.isPending()) {
      isDone = true;
      return false;
    }
    List<ImageUpgradeStore.Author> authors = progress.listNextAuthors();
    if (authors.isEmpty()) {
      progress.finish();
      return false;
    }
    guard.forEach(
        authors, author -> "bot " + author.bot() + " in room " + author.room(), this::scan);
    progress.advance(authors.getFirst().room());
    return true;
  }

  private void scan(ImageUpgradeStore.Author author) {
    for (Long after = 0L; after != null; ) {
      Chunk<Message> chunk =
          stores
              .database()
              .messages()
              .scan(new Range(author.room(), after, author.lastSeq()), author.bot());
      chunk.items().stream().filter(ImageUpgrade::lacksFiles).forEach(this::upgrade);
      after = chunk.next();
    }
  }

  private static boolean lacksFiles(Message message) {
    return !message.allFiles().stream()
        .map(Attachment::fileId)
        .toList()
        .containsAll(message.extras().blockFiles());
  }

  private void upgrade(Message message) {
    String blocks = message.extras().blocks();
    var request =
        new ChangeRequest(
            message.roomId(),
            message.seq(),
            message.userId(),
            new Change.SetBlocks(blocks, images.prepareUpdate(message, blocks)),
            false,
            Instant.EPOCH,
            clock.instant());
    if (stores.changes().apply(List.of(request)).getFirst()
        instanceof Outcome.Done(Message changed)) {
      publisher.accept(new RoomSignal.MessagesChanged(changed.roomId(), changed.revision().rev()));
    }
  }
}
