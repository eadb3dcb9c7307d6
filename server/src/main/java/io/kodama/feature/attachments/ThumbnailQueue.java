package io.kodama.feature.attachments;

import io.kodama.core.api.RoomChangePublisher;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.store.MessageChangeStore;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.MessageChangeStore.Outcome;
import io.kodama.feature.attachments.ThumbnailJobStore.AttachedFile;
import io.kodama.feature.attachments.ThumbnailJobStore.Claim;
import io.kodama.feature.attachments.ThumbnailService.MediaInfo;
import io.kodama.model.Attachment;
import io.kodama.model.Attachment.Dimensions;
import io.kodama.model.FileId;
import io.kodama.model.Message;
import io.kodama.model.i18n.TextKey;
import io.kodama.platform.blob.BlobStore;
import io.kodama.platform.db.Database;
import io.kodama.platform.fileworker.FileWorker;
import io.kodama.platform.jobs.Backlog;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.WorkQueue;
import io.kodama.platform.runtime.ChangeSignal;
import io.kodama.platform.runtime.StartupException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Consumer;

/**
 * Retries thumbnails that timed out or crashed, and adds them to the messages that have the file.
 */
record ThumbnailQueue(
    ThumbnailJobStore store,
    ThumbnailService thumbnails,
    MessageChangeStore changes,
    Consumer<RoomSignal> publisher,
    Consumer<String> reportSkipped,
    InstantSource clock)
    implements WorkQueue<Claim> {

  static final Job JOB =
      Job.of("thumbnail-generation", Duration.ofSeconds(5)).skipping(TextKey.SKIPPED_THUMBNAIL);

  /** The delay before each attempt. */
  static final List<Duration> DELAYS =
      List.of(
          Duration.ofSeconds(10),
          Duration.ofSeconds(30),
          Duration.ofMinutes(2),
          Duration.ofMinutes(10),
          Duration.ofHours(1),
          Duration.ofHours(12));

  /** No user waits for a retry, so it may take longer than during an upload. */
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** A slow retry makes way for the thumbnails of uploads. */
  static void start(CoreServices core, BlobStore blobs) throws StartupException {
    var generator =
        FileWorker.forBackgroundImages(
            core.config().get(AttachmentSettings.HEIF_DECODERS), TIMEOUT);
    core.lifecycle().onStop("the thumbnail process for retries", generator::close);
    var publisher =
        new RoomChangePublisher(core.adapters().delivery(), core.stores().sendingRules());
    var queue =
        new ThumbnailQueue(
            new ThumbnailJobStore(core.database()),
            new ThumbnailService(blobs, generator),
            core.stores().changes(),
            publisher::publishSignal,
            core.jobs().guard(JOB, core.database())::reportSkipped,
            core.clock());
    core.jobs().process(JOB, core.database(), queue);
  }

  @Override
  public Limits limits() {
    return new Limits(1, Duration.ofMinutes(5));
  }

  @Override
  public List<Claim> claim(Instant now, Instant leaseEnd, int limit) {
    return store.claim(now, leaseEnd);
  }

  @Override
  public String key(Claim claim) {
    return "file " + claim.blob();
  }

  @Override
  public void process(Claim claim) {
    if (generate(claim.blob())) {
      store.delete(claim.blob());
    } else if (claim.attempt() < DELAYS.size()) {
      store.postpone(claim.blob(), clock.instant().plus(DELAYS.get(claim.attempt())));
    } else {
      reportSkipped.accept(key(claim));
      setAside(claim);
    }
  }

  /** Returns false if another attempt may succeed. */
  private boolean generate(FileId blob) {
    List<Attachment> files = store.listFiles(blob);
    if (files.isEmpty()) {
      return true;
    }
    MediaInfo media = thumbnails.regenerate(blob, files.getFirst().contentType());
    Dimensions shape = media.shape();
    if (shape != null && !media.previews().isEmpty()) {
      // Listed again, because the file may have been forwarded meanwhile.
      for (Attachment file : store.listFiles(blob)) {
        store.setThumbnails(file.fileId(), shape, media.previews()).ifPresent(this::updateMessage);
      }
    }
    return !media.needsRetry();
  }

  private void updateMessage(AttachedFile attached) {
    var request =
        new ChangeRequest(
            attached.room(),
            attached.seq(),
            attached.sender(),
            new Change.UpdateFile(attached.file()),
            false,
            Instant.EPOCH,
            clock.instant());
    if (changes.apply(List.of(request)).getFirst() instanceof Outcome.Done(Message message)) {
      publisher.accept(new RoomSignal.MessagesChanged(message.roomId(), message.revision().rev()));
    }
  }

  @Override
  public void setAside(Claim claim) {
    store.delete(claim.blob());
  }

  @Override
  public ChangeSignal changes(Database source) {
    return source.commitMonitor().changes("thumbnail_jobs");
  }

  @Override
  public Backlog backlog(Instant now) {
    return store.backlog();
  }
}
