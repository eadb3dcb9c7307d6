package io.kodama.feature.linkpreviews;

import io.kodama.platform.image.ImageSize;
import io.kodama.platform.image.ThumbnailGenerator;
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

/** Loads the metadata of a page and a thumbnail of its image. Thread-safe; blocks. */
final class PreviewLoader implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PreviewLoader.class);
  private static final int THUMBNAIL_WIDTH = 360;

  record Preview(PageMetadata page, Optional<ByteBuffer> jpeg) {}

  private final WebFetcher fetcher;
  private final ThumbnailGenerator thumbnails = new ThumbnailGenerator(List.of());

  /** Pages are parsed one at a time, which bounds memory and leaves CPU for messages. */
  private final Object parseLock = new Object();

  PreviewLoader(WebFetcher fetcher) {
    this.fetcher = fetcher;
  }

  /** Returns empty if the download fails or the page has nothing to show. */
  Optional<Preview> load(URI url) throws InterruptedException {
    PageMetadata page;
    try {
      WebFetcher.Download html = fetcher.fetch(url, WebFetcher.Kind.PAGE);
      synchronized (parseLock) {
        page = PageMetadata.parse(html.body(), html.contentType(), html.url());
      }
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

  private Optional<ByteBuffer> loadThumbnail(URI url) throws InterruptedException {
    try (ScratchFolder scratch =
        ScratchFolder.create(Path.of(System.getProperty("java.io.tmpdir")))) {
      Path source = scratch.path().resolve("source");
      fetcher.saveImage(url, source);
      Path target = Files.createFile(scratch.path().resolve("thumbnail"));
      return ImageSize.of(source).isPresent()
              && thumbnails
                  .generate(source, new LinkedHashMap<>(Map.of(THUMBNAIL_WIDTH, target)))
                  .isPresent()
          ? Optional.of(ByteBuffer.wrap(Files.readAllBytes(target)))
          : Optional.empty();
    } catch (IOException e) {
      LOG.debug("No link preview image from {}: {}", url.getHost(), e.toString());
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    fetcher.close();
    thumbnails.close();
  }
}
