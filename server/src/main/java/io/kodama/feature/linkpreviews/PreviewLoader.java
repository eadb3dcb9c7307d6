package io.kodama.feature.linkpreviews;

import io.kodama.platform.fileworker.FileWorker;
import io.kodama.platform.image.ImageSize;
import io.kodama.platform.runtime.ScratchFolder;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Loads the previews of pages, and images. Thread-safe; blocks. */
final class PreviewLoader implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PreviewLoader.class);
  private static final int THUMBNAIL_WIDTH = 360;

  record Preview(PageMetadata page, Optional<ByteBuffer> jpeg) {}

  private interface Encoder {
    boolean encode(Path source, Path target) throws IOException;
  }

  private final WebFetcher fetcher;
  private final FileWorker thumbnails = new FileWorker(List.of());

  /** Pages are parsed one at a time, which bounds memory and leaves CPU for messages. */
  private final Object parseLock = new Object();

  PreviewLoader(WebFetcher fetcher) {
    this.fetcher = fetcher;
  }

  /** Returns empty if the download fails or the page has nothing to show. */
  Optional<Preview> load(URI url) throws InterruptedException {
    PageMetadata page;
    try {
      page = describe(url);
    } catch (WebFetcher.ImageResponseException _) {
      page = new PageMetadata(null, null, null, Optional.of(url));
    } catch (IOException | RuntimeException e) {
      LOG.debug("No link preview for a page on {}: {}", url.getHost(), e.toString());
      return Optional.empty();
    }
    Optional<ByteBuffer> jpeg =
        page.image().isPresent() ? loadThumbnail(page.image().get()) : Optional.empty();
    return page.title() == null && page.description() == null && jpeg.isEmpty()
        ? Optional.empty()
        : Optional.of(new Preview(page, jpeg));
  }

  private PageMetadata describe(URI url) throws IOException, InterruptedException {
    OEmbed known = loadOEmbed(OEmbed.knownEndpoint(url));
    if (!known.title().isBlank()) {
      return PageMetadata.of(PageTags.empty(url), known);
    }
    PageTags tags = loadTags(url);
    return PageMetadata.of(tags, loadOEmbed(tags.neededOEmbed()));
  }

  private PageTags loadTags(URI url) throws IOException, InterruptedException {
    WebFetcher.Download html = fetcher.fetch(url, WebFetcher.Kind.PAGE);
    synchronized (parseLock) {
      return PageTags.parse(html.body(), html.contentType(), html.url());
    }
  }

  private OEmbed loadOEmbed(Optional<URI> url) throws InterruptedException {
    if (url.isEmpty()) {
      return OEmbed.NONE;
    }
    try {
      WebFetcher.Download json = fetcher.fetch(url.get(), WebFetcher.Kind.OEMBED);
      synchronized (parseLock) {
        return OEmbed.parse(json.body(), json.url());
      }
    } catch (IOException e) {
      LOG.debug("No oEmbed response from {}: {}", url.get().getHost(), e.toString());
      return OEmbed.NONE;
    }
  }

  /** Returns an image for display at full size, or empty if it cannot be loaded. */
  Optional<byte[]> loadImage(URI url) throws InterruptedException {
    return download(url, thumbnails::reencode);
  }

  private Optional<ByteBuffer> loadThumbnail(URI url) throws InterruptedException {
    return download(
            url,
            (source, target) ->
                thumbnails
                    .generateThumbnails(
                        source, new LinkedHashMap<>(Map.of(THUMBNAIL_WIDTH, target)))
                    .isPresent())
        .map(ByteBuffer::wrap);
  }

  private Optional<byte[]> download(URI url, Encoder encoder) throws InterruptedException {
    try (ScratchFolder scratch =
        ScratchFolder.create(Path.of(System.getProperty("java.io.tmpdir")))) {
      Path source = scratch.path().resolve("source");
      fetcher.saveImage(url, source);
      Path target = Files.createFile(scratch.path().resolve("thumbnail"));
      return ImageSize.of(source).isPresent() && encoder.encode(source, target)
          ? Optional.of(Files.readAllBytes(target))
          : Optional.empty();
    } catch (IOException e) {
      LOG.debug("No image from {}: {}", url.getHost(), e.toString());
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    fetcher.close();
    thumbnails.close();
  }
}
