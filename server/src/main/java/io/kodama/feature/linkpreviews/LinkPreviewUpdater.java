package io.kodama.feature.linkpreviews;

import io.kodama.core.api.CoreStores;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.rest.Api;
import io.kodama.core.rules.CheckedText;
import io.kodama.core.rules.RoomAction;
import io.kodama.core.store.MessageChangeStore;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.Outcome;
import io.kodama.feature.linkpreviews.LinkPreviewStore.Job;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras.Link;
import io.kodama.model.MessageText;
import io.kodama.platform.db.Database;
import io.kodama.platform.jobs.Backlog;
import io.kodama.platform.jobs.WorkQueue;
import io.kodama.platform.runtime.ChangeSignal;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Makes the previews of a message match its current text. Idempotent and thread-safe; blocks.
 *
 * @param publicUrl this server's URL; links to it get no preview, because its pages need a sign-in
 */
record LinkPreviewUpdater(
    CoreStores stores,
    LinkPreviewStore store,
    PreviewLoader loader,
    Optional<URI> publicUrl,
    Consumer<RoomSignal> publisher,
    InstantSource clock)
    implements WorkQueue<Job> {
  private static final String IMAGE_URL = Api.BASE + LinkPreviewRoutes.IMAGES_PATH;

  @Override
  public Limits limits() {
    return new Limits(LinkPreviewStore.SLOTS, Duration.ofMinutes(2));
  }

  @Override
  public ChangeSignal changes(Database source) {
    return source.commitMonitor().changes("link_preview_jobs");
  }

  @Override
  public Backlog backlog(Instant now) {
    return store.backlog();
  }

  @Override
  public List<Job> claim(Instant now, Instant leaseEnd, int limit) {
    return store.claim(Duration.between(now, leaseEnd)).stream().toList();
  }

  @Override
  public String key(Job job) {
    return "message " + job.room() + "/" + job.seq();
  }

  @Override
  public void setAside(Job job) {
    store.complete(job);
  }

  @Override
  public void process(Job job) throws InterruptedException {
    List<Link> stored = List.of();
    for (Message message : stores.messages().readRange(job.room(), job.seq(), job.seq(), 1)) {
      if (message.messageType().equals(MessageText.DEFAULT_TYPE)
          && !message.extras().linksRemoved()) {
        stored = commit(message, previews(job, message));
      }
    }
    store.deleteImagesExcept(
        job.room(),
        job.seq(),
        stored.stream()
            .flatMap(link -> Stream.ofNullable(link.imageUrl()))
            .map(url -> url.replace(IMAGE_URL, ""))
            .toList());
    store.complete(job);
  }

  /** A link that an edit left unchanged keeps its preview. */
  private List<Link> previews(Job job, Message message) throws InterruptedException {
    List<Link> links = new ArrayList<>();
    for (String url : WebUrls.in(message.content())) {
      Optional<Link> link =
          message.extras().links().stream().filter(known -> known.url().equals(url)).findFirst();
      Optional<URI> target = WebUrls.parse(url).filter(this::isExternal);
      if (link.isEmpty() && job.mayFetch() && target.isPresent() && !isBlockImage(message, url)) {
        link =
            loader
                .load(target.get())
                .map(preview -> toLink(job, url, preview))
                .filter(found -> isApproved(message, found));
      }
      link.filter(found -> stores.guard().allowsTexts(new RoomAction.PreviewLink(found)))
          .ifPresent(links::add);
    }
    if (Thread.interrupted()) {
      // A shutdown aborts downloads. Their failures must not complete the job.
      throw new InterruptedException();
    }
    return links;
  }

  private boolean isApproved(Message message, Link link) {
    return stores
        .guard()
        .isApproved(
            new CheckedText(
                message.roomId(),
                message.writer(),
                message.seq(),
                new RoomAction.PreviewLink(link)));
  }

  /** The fallback text links to the images that the blocks already show. */
  private boolean isBlockImage(Message message, String url) {
    String blocks = message.extras().blocks();
    return blocks != null && new BlockImages(stores.database()).shows(blocks, url);
  }

  private boolean isExternal(URI url) {
    return publicUrl.filter(base -> WebUrls.isWithin(url, base)).isEmpty();
  }

  private Link toLink(Job job, String url, PreviewLoader.Preview preview) {
    PageMetadata page = preview.page();
    return new Link(
        url,
        page.title(),
        page.description(),
        page.site(),
        preview.jpeg().map(jpeg -> IMAGE_URL + store.addImage(job, jpeg)).orElse(null));
  }

  /** Returns the previews that the message has now. They differ if it has changed meanwhile. */
  private List<Link> commit(Message message, List<Link> links) {
    var request =
        new MessageChangeStore.ChangeRequest(
            message.roomId(),
            message.seq(),
            message.userId(),
            new Change.SetLinks(message.content(), links),
            false,
            Instant.EPOCH,
            clock.instant().truncatedTo(ChronoUnit.MILLIS));
    if (!(stores.changes().apply(List.of(request)).getFirst()
        instanceof Outcome.Done(Message changed))) {
      return List.of();
    }
    if (changed.revision().rev() > message.revision().rev()) {
      publisher.accept(new RoomSignal.MessagesChanged(changed.roomId(), changed.revision().rev()));
    }
    return changed.extras().links();
  }
}
