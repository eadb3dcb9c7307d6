package io.kodama.feature.attachments;

import static io.kodama.core.rest.Permission.READ;
import static io.kodama.core.rest.Permission.WRITE;

import io.kodama.core.api.RoomAccess;
import io.kodama.core.audit.Exemption;
import io.kodama.core.auth.TeamSettingsService;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.BodyStream;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.PublicUrls;
import io.kodama.core.rest.Routes;
import io.kodama.core.rules.RoomAction;
import io.kodama.core.uploads.FileRejectedException;
import io.kodama.feature.attachments.ResumableUploads.Outcome;
import io.kodama.feature.attachments.StorageUsageStore.ReservationResult;
import io.kodama.feature.attachments.UploadStore.Upload;
import io.kodama.model.Attachment;
import io.kodama.model.Ids;
import io.kodama.model.RoomId;
import io.kodama.model.UploadId;
import io.kodama.platform.media.FileName;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resumable uploads with tus 1.0 (https://tus.io/protocols): the core protocol and the creation,
 * creation-with-upload, expiration and termination extensions.
 */
record ResumableUploadRoutes(
    AttachmentServices files, RoomAccess access, TeamSettingsService teamSettings, PublicUrls links)
    implements Routes {

  static final String COLLECTION_PATH = "/rooms/:room_id/uploads";
  static final String ITEM_PATH = COLLECTION_PATH + "/:upload_id";

  private static final Logger LOG = LoggerFactory.getLogger(ResumableUploadRoutes.class);
  private static final String TUS_VERSION = "1.0.0";
  private static final String EXTENSIONS = "creation,creation-with-upload,expiration,termination";
  private static final String CHUNK_CONTENT_TYPE = "application/offset+octet-stream";
  private static final Duration RETRY_AFTER = Duration.ofSeconds(5);

  /** The header that carries the file id of a completed upload. */
  private static final String FILE_ID_HEADER = "Kodama-File-Id";

  /** The HTTP date format. */
  private static final DateTimeFormatter HTTP_DATE =
      DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.stream("POST", COLLECTION_PATH, WRITE, this::create)
            .notAudited(Exemption.CONVERSATION),
        Endpoint.of("HEAD", ITEM_PATH, WRITE, this::getOffset),
        Endpoint.of("GET", ITEM_PATH, READ, this::getFile),
        Endpoint.stream("PATCH", ITEM_PATH, WRITE, this::append).notAudited(Exemption.CONVERSATION),
        Endpoint.stream("POST", ITEM_PATH, WRITE, this::handleMethodOverride)
            .notAudited(Exemption.CONVERSATION),
        Endpoint.of("DELETE", ITEM_PATH, WRITE, this::terminate)
            .notAudited(Exemption.CONVERSATION));
  }

  /**
   * Adds the tus headers to every response, and the supported extensions to OPTIONS responses. Runs
   * on the event loop.
   */
  static void addTusHeaders(RoutingContext routing) {
    HttpServerResponse response = routing.response();
    response.putHeader("Tus-Resumable", TUS_VERSION).putHeader("Tus-Version", TUS_VERSION);
    if (HttpMethod.OPTIONS.equals(routing.request().method())) {
      response.putHeader("Tus-Extension", EXTENSIONS);
    }
    routing.next();
  }

  private ResumableUploads uploads() {
    return files.storage().orElseThrow(FileRoutes::storageNotConfigured).uploads();
  }

  /** Returns the room after checking the caller's membership and the tus version. */
  private RoomId requireTusRoom(ApiRequest request) {
    RoomId room = request.roomInPath();
    access.requireMember(room, request.userId());
    if (!TUS_VERSION.equals(request.headers().get("Tus-Resumable"))) {
      throw ApiException.of(Code.OTHER_VERSION, "Tus-Resumable must be " + TUS_VERSION);
    }
    return room;
  }

  private Upload requireUpload(ApiRequest request, RoomId room) {
    UploadId id =
        UploadId.parse(request.path().getOrDefault("upload_id", ""))
            .orElseThrow(() -> ApiException.malformedId("upload_id"));
    return uploads().find(id, room, request.userId()).orElseThrow(ResumableUploadRoutes::notFound);
  }

  private static ApiException notFound() {
    return ApiException.notFound("upload");
  }

  private ApiResponse create(ApiRequest request) {
    RoomId room = requireTusRoom(request);
    long length = numericHeader(request, "Upload-Length");
    long maxBytes = teamSettings.current().maxFileSize();
    if (length > maxBytes) {
      throw FileRoutes.tooLarge(maxBytes);
    }
    String metadata = Objects.requireNonNullElse(request.headers().get("Upload-Metadata"), "");
    UploadMetadata parsed = UploadMetadata.parse(metadata).orElse(null);
    if (parsed == null) {
      throw ApiException.invalid(
          "Upload-Metadata must be a list of keys with base64 values, at most %d characters long"
              .formatted(UploadMetadata.MAX_LENGTH));
    }
    access.require(
        room, request.userId(), new RoomAction.Upload(FileName.of(parsed.fileName().orElse(""))));
    files
        .storage()
        .ifPresent(
            storage -> storage.receiver().requireAllowed(parsed.fileName().orElse(""), length));
    boolean hasBytes = hasChunkContentType(request);
    Outcome created = uploads().create(room, request.userId(), length, metadata);
    if (!(created instanceof Outcome.InProgress(Upload upload))) {
      return toResponse(created);
    }
    ApiResponse response =
        hasBytes || length == 0
            ? appendBody(request, upload, 0)
            : withProgress(new ApiResponse(201, null), upload);
    return new ApiResponse(201, null, response.headers())
        .withHeader("Location", links.apiPath("/rooms/" + room + "/uploads/" + upload.uploadId()));
  }

  private ApiResponse append(ApiRequest request) {
    Upload upload = requireUpload(request, requireTusRoom(request));
    if (!hasChunkContentType(request)) {
      throw ApiException.of(Code.OTHER_TYPE, "Content-Type must be " + CHUNK_CONTENT_TYPE);
    }
    return appendBody(request, upload, numericHeader(request, "Upload-Offset"));
  }

  private ApiResponse appendBody(ApiRequest request, Upload upload, long offset) {
    BodyStream body = Objects.requireNonNull(request.stream(), "request body stream");
    if (body.declaredBytes() > upload.length() - offset) {
      throw tooLong();
    }
    return toResponse(execute(() -> uploads().append(upload, offset, body)));
  }

  private static boolean hasChunkContentType(ApiRequest request) {
    String type = request.headers().get("Content-Type");
    return type != null && type.split(";", 2)[0].strip().equalsIgnoreCase(CHUNK_CONTENT_TYPE);
  }

  private static long numericHeader(ApiRequest request, String header) {
    String value = Objects.requireNonNullElse(request.headers().get(header), "").strip();
    return value.equals("0")
        ? 0
        : Ids.parse(value)
            .orElseThrow(() -> ApiException.invalid(header + " must be a non-negative integer"));
  }

  private ApiResponse getOffset(ApiRequest request) {
    Upload upload = requireUpload(request, requireTusRoom(request));
    ApiResponse response =
        new ApiResponse(200, null, toResponse(execute(() -> uploads().getStatus(upload))).headers())
            .withHeader("Upload-Length", Long.toString(upload.length()));
    // The metadata names the file, and an API key may not have started the upload.
    boolean isWithheld = request.requireUser().application() != null && !request.caller().mayRead();
    return upload.metadata().isEmpty() || isWithheld
        ? response
        : response.withHeader("Upload-Metadata", upload.metadata());
  }

  /** Returns the file of a completed upload. */
  private ApiResponse getFile(ApiRequest request) {
    RoomId room = request.roomInPath();
    access.requireMember(room, request.userId());
    Upload upload = requireUpload(request, room);
    if (!upload.isFullyReceived()) {
      throw ApiException.of(Code.NOT_FOUND, "The upload is not complete yet.");
    }
    Outcome outcome = execute(() -> uploads().getStatus(upload));
    return outcome instanceof Outcome.Complete(_, Attachment file)
        ? ApiResponse.ok(file)
        : toResponse(outcome);
  }

  /**
   * Handles {@code X-HTTP-Method-Override}, for clients behind proxies that block other methods.
   */
  private ApiResponse handleMethodOverride(ApiRequest request) {
    String method = Objects.requireNonNullElse(request.headers().get("X-HTTP-Method-Override"), "");
    return switch (method) {
      case "PATCH" -> append(request);
      case "HEAD" -> getOffset(request);
      case "DELETE" -> terminate(request);
      default -> {
        requireTusRoom(request); // non-members get 404 instead of this error
        throw ApiException.invalid("X-HTTP-Method-Override must be PATCH, HEAD or DELETE");
      }
    };
  }

  private ApiResponse terminate(ApiRequest request) {
    Upload upload = requireUpload(request, requireTusRoom(request));
    try {
      uploads().terminate(upload);
      return ApiResponse.noContent();
    } catch (IOException e) {
      throw storageUnavailable(e);
    }
  }

  @FunctionalInterface
  private interface UploadOperation {
    Outcome run() throws IOException;
  }

  private static Outcome execute(UploadOperation operation) {
    try {
      return operation.run();
    } catch (FileRejectedException e) {
      throw e.toUploadError();
    } catch (IOException e) {
      throw storageUnavailable(e);
    }
  }

  private static ApiResponse toResponse(Outcome outcome) {
    return switch (outcome) {
      case Outcome.InProgress(Upload upload) -> withProgress(ApiResponse.noContent(), upload);
      case Outcome.Complete(Upload upload, Attachment file) ->
          withProgress(ApiResponse.noContent(), upload)
              .withHeader(FILE_ID_HEADER, file.fileId().toString());
      case Outcome.OffsetMismatch(long received) ->
          throw ApiException.of(
              Code.OTHER_OFFSET,
              "Upload-Offset does not match. Resume the upload at offset " + received + ".");
      case Outcome.Superseded() ->
          throw ApiException.of(Code.OTHER_OFFSET, "A newer request has taken over this upload.");
      case Outcome.TooLong() -> throw tooLong();
      case Outcome.Busy() ->
          throw ApiException.busy(
              "Another request is processing this upload. Try again later.", RETRY_AFTER);
      case Outcome.DiskFull() -> throw FileRoutes.diskFull();
      case Outcome.OverQuota(ReservationResult.QuotaExceeded full) ->
          throw FileRoutes.overQuota(full);
      case Outcome.NotFound() -> throw notFound();
    };
  }

  private static ApiResponse withProgress(ApiResponse response, Upload upload) {
    return response
        .withHeader("Upload-Offset", Long.toString(upload.received()))
        .withHeader("Upload-Expires", HTTP_DATE.format(upload.expiresAt()));
  }

  private static ApiException tooLong() {
    return ApiException.of(Code.TOO_LARGE, "The upload is larger than Upload-Length.");
  }

  private static ApiException storageUnavailable(IOException e) {
    LOG.atError().setCause(e).log("Failed to store an upload chunk");
    return ApiException.busy(
        "File storage is temporarily unavailable. Try again later.", RETRY_AFTER);
  }
}
