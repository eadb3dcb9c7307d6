package io.kodama.feature.linkpreviews;

import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Caller;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.RequestAuthenticator;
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
    RequestAuthenticator authenticator,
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
    ImageSource source =
        new ImageKeyStore(database)
            .find()
            .flatMap(key -> new ImageTokens(key).verify(token))
            .map(ImageSource::decode)
            .orElseThrow(BlockImageRoutes::notFound);
    return switch (access.decide(source, token)) {
      case ALLOWED ->
          source
              .file()
              .map(file -> serveAsBot(request, file, source.owner()))
              .orElseGet(() -> serveExternal(URI.create(source.target())));
      case NEEDS_TOKEN ->
          serveFile(request, source.file().orElseThrow().id(), authenticate(request));
      case ENDED -> throw notFound();
    };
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

  private UserId authenticate(ApiRequest request) {
    if (request.headers().get("Authorization") != null
        && authenticator.authenticate(request.headers(), Permission.READ)
            instanceof Caller.Person reader) {
      return reader.userId();
    }
    throw notFound();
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
