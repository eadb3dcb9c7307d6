package io.kodama.feature.linkpreviews;

import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Routes;
import io.kodama.feature.attachments.AttachmentServices;
import io.kodama.feature.attachments.FileDownloads;
import io.kodama.feature.attachments.StagedFileStore;
import io.kodama.model.FileId;
import io.kodama.model.UserId;
import io.kodama.platform.blob.Blob;
import io.kodama.platform.db.Database;
import io.kodama.platform.image.ImageFormat;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;

/** Serves the paths of {@link BlockImages}. */
record BlockImageRoutes(
    Database database, BlockImageCache cache, AttachmentServices files, boolean mayDownload)
    implements Routes {
  private static final Set<String> FILE_TYPES =
      Set.of("image/png", "image/jpeg", "image/gif", "image/webp");

  @Override
  public List<Endpoint> endpoints() {
    return List.of(Endpoint.unauthenticated("GET", BlockImages.PATH + ":token", this::get));
  }

  private ApiResponse get(ApiRequest request) {
    String source =
        new ImageKeyStore(database)
            .find()
            .flatMap(key -> new ImageTokens(key).verify(request.path().getOrDefault("token", "")))
            .orElseThrow(BlockImageRoutes::notFound);
    Matcher file = BlockImages.FILE_SOURCE.matcher(source);
    return file.matches()
        ? serveFile(
            request,
            new UserId(Long.parseLong(file.group(1))),
            new FileId(Long.parseLong(file.group(2))))
        : serveExternal(URI.create(source));
  }

  private ApiResponse serveFile(ApiRequest request, UserId bot, FileId file) {
    boolean isImage =
        files
            .store()
            .find(file, bot)
            .filter(found -> FILE_TYPES.contains(found.file().contentType()))
            .isPresent();
    if (!isImage || !new StagedFileStore(database).mayEmbed(file, bot)) {
      throw notFound();
    }
    return new FileDownloads(files).serve(request, file, bot);
  }

  private ApiResponse serveExternal(URI url) {
    if (!mayDownload) {
      throw notFound();
    }
    byte[] image = cache.get(url).orElseThrow(BlockImageRoutes::notFound);
    String type = "image/" + ImageFormat.detect(image).orElseThrow().formatName();
    var body = new ApiResponse.FileRange(new CachedImage(image), 0, image.length, type, null);
    return new ApiResponse(200, body, LinkPreviewRoutes.IMAGE_HEADERS);
  }

  /** Is sent in chunks like a remote file, so that a slow client does not hold its own copy. */
  @SuppressWarnings("ArrayRecordComponent") // never compared or changed
  private record CachedImage(byte[] bytes) implements Blob.Remote {
    @Override
    public long size() {
      return bytes.length;
    }

    @Override
    public InputStream read(long from, long length) {
      return new ByteArrayInputStream(bytes, (int) from, (int) length);
    }

    @Override
    public Optional<URI> presignedUrl(String contentType, String disposition) {
      return Optional.empty();
    }
  }

  private static ApiException notFound() {
    return ApiException.notFound("image");
  }
}
