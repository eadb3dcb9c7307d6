package io.kodama.feature.linkpreviews;

import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Routes;
import io.kodama.feature.attachments.AttachmentServices;
import io.kodama.feature.attachments.BlockFileStore;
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
import org.jspecify.annotations.Nullable;

/** Serves the paths of {@link BlockImages}. */
record BlockImageRoutes(
    Database database,
    ImageAccess access,
    ImageReaders imageReaders,
    BlockImageCache cache,
    AttachmentServices files,
    boolean mayDownload)
    implements Routes {

  @Override
  public List<Endpoint> endpoints() {
    return List.of(Endpoint.unauthenticated("GET", BlockImages.PATH + ":token", this::get));
  }

  private ApiResponse get(ApiRequest request) {
    String token = request.path().getOrDefault("token", "");
    ImageReaders.Reader reader = imageReaders.identify(request, BlockImages.PREFIX + token);
    ImageSource source =
        new ImageKeyStore(database)
            .find()
            .flatMap(key -> new ImageTokens(key).verify(token))
            .map(ImageSource::decode)
            .orElseThrow(BlockImageRoutes::notFound);
    if (!access.allowsBlockImage(source, token, reader)) {
      throw notFound();
    }
    ImageSource.BotFile file = source.file().orElse(null);
    if (file == null) {
      return serveExternal(
          URI.create(source.target()), reader == null ? request.owner() : reader.user());
    }
    // The bot may have left the room.
    return reader != null && files.store().find(file.id(), reader.user()).isPresent()
        ? serveFile(request, file.id(), reader.user())
        : serveAsBot(request, file, source.owner());
  }

  /** A message has its own file. Other owners show a file for as long as the bot may read it. */
  private ApiResponse serveAsBot(
      ApiRequest request, ImageSource.BotFile file, @Nullable ImageOwner owner) {
    if (!(owner instanceof ImageOwner.StoredMessage)
        && !new StagedFileStore(database).mayEmbed(file.id(), file.bot())) {
      throw notFound();
    }
    return serveFile(request, file.id(), file.bot());
  }

  private ApiResponse serveFile(ApiRequest request, FileId file, UserId reader) {
    if (files
        .store()
        .find(file, reader)
        .filter(found -> BlockFileStore.IMAGE_TYPES.contains(found.file().contentType()))
        .isEmpty()) {
      throw notFound();
    }
    return new FileDownloads(files).serve(request, file, reader);
  }

  private ApiResponse serveExternal(URI url, Object reader) {
    if (!mayDownload) {
      throw notFound();
    }
    byte[] image = cache.get(url, reader).orElseThrow(BlockImageRoutes::notFound);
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
