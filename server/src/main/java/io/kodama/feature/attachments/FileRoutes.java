package io.kodama.feature.attachments;

import static io.kodama.core.rest.Permission.READ;
import static io.kodama.core.rest.Permission.WRITE;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.audit.Exemption;
import io.kodama.core.auth.TeamSettingsService;
import io.kodama.core.rest.Api;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.rest.ApiJson;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.BodyStream;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.rules.RoomAction;
import io.kodama.core.store.Credential;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.core.uploads.FileRejectedException;
import io.kodama.feature.attachments.FileReceiver.IncomingFile;
import io.kodama.feature.attachments.FileReceiver.Outcome;
import io.kodama.feature.attachments.FileStore.DeleteResult;
import io.kodama.feature.attachments.FileStore.ReadableFile;
import io.kodama.feature.attachments.FileStore.RoomFile;
import io.kodama.feature.attachments.StorageUsageStore.ReservationResult;
import io.kodama.model.Attachment;
import io.kodama.model.FileId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Slice;
import io.kodama.platform.media.FileName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Uploads, lists and deletes a room's files, and creates signed links to them. A file is uploaded
 * before the message that attaches it.
 */
public record FileRoutes(
    AttachmentServices files, RoomAccess access, TeamSettingsService teamSettings)
    implements Routes {

  private static final Logger LOG = LoggerFactory.getLogger(FileRoutes.class);
  private static final int MAX_LINKS = 200;
  private static final int DEFAULT_PAGE_SIZE = 50;
  private static final Duration RETRY_AFTER = Duration.ofSeconds(30);

  /** The SHA-256 digest of the body, as defined by RFC 9530. */
  private static final String DIGEST_HEADER = "Content-Digest";

  private static final String DIGEST_PREFIX = "sha-256=:";

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.stream("POST", "/rooms/:room_id/files", WRITE, this::upload)
            .notAudited(Exemption.CONVERSATION),
        Endpoint.of("GET", "/rooms/:room_id/files", READ, this::list),
        Endpoint.of("DELETE", "/files/:file_id", WRITE, this::delete)
            .notAudited(Exemption.CONVERSATION),
        Endpoint.of("POST", "/files/links", READ, this::link).notAudited(Exemption.READ_ONLY));
  }

  private ApiResponse upload(ApiRequest request) {
    RoomId room = request.roomInPath();
    Membership member = access.requireMember(room, request.userId());
    FileReceiver receiver =
        files.storage().orElseThrow(FileRoutes::storageNotConfigured).receiver();
    BodyStream body = Objects.requireNonNull(request.stream(), "request body stream");
    long maxBytes = teamSettings.current().maxFileSize();
    if (body.declaredBytes() > maxBytes) {
      throw tooLarge(maxBytes);
    }
    String formFileName = body.fileName();
    String name = request.query().getOrDefault("name", formFileName);
    if (name != null && !ApiJson.isText(name)) {
      throw ApiException.invalid("name must be valid text");
    }
    access
        .guard()
        .require(member, new RoomAction.Upload(FileName.of(Objects.requireNonNullElse(name, ""))));
    IncomingFile incoming =
        new IncomingFile(
            room,
            request.userId(),
            Objects.requireNonNullElse(name, ""),
            body.declaredBytes(),
            body,
            parseDigest(request.headers().get(DIGEST_HEADER)));
    try {
      return ApiResponse.created(requireStored(receiver.receive(incoming, maxBytes), maxBytes));
    } catch (FileRejectedException e) {
      throw e.toUploadError();
    } catch (IOException e) {
      LOG.atError().setCause(e).log("Failed to store a file");
      throw ApiException.busy(
          "File storage is temporarily unavailable. Try again later.", RETRY_AFTER);
    }
  }

  static Attachment requireStored(Outcome outcome, long maxBytes) {
    return switch (outcome) {
      case Outcome.Stored(Attachment file) -> file;
      case Outcome.TooLarge() -> throw tooLarge(maxBytes);
      case Outcome.DigestMismatch() ->
          throw ApiException.invalid(
              "The uploaded content does not match Content-Digest. Upload the file again.");
      case Outcome.OverQuota(ReservationResult.QuotaExceeded full) -> throw overQuota(full);
      case Outcome.DiskFull() -> throw diskFull();
    };
  }

  private static @Nullable ByteBuffer parseDigest(@Nullable String header) {
    if (header == null || !header.startsWith(DIGEST_PREFIX) || !header.endsWith(":")) {
      return null; // other algorithms may be ignored
    }
    try {
      return ByteBuffer.wrap(
          Base64.getDecoder()
              .decode(
                  header.substring(
                      DIGEST_PREFIX.length(),
                      Math.max(DIGEST_PREFIX.length(), header.length() - 1))));
    } catch (IllegalArgumentException e) {
      throw ApiException.invalid(DIGEST_HEADER + " must have the form sha-256=:BASE64:");
    }
  }

  static ApiException diskFull() {
    return ApiException.busy(
        "The server is out of disk space for files. Try again later or contact an administrator.",
        RETRY_AFTER);
  }

  static ApiException storageNotConfigured() {
    return ApiException.busy(
        "File storage is not configured on this server. An administrator must set files.dir.",
        RETRY_AFTER);
  }

  static ApiException tooLarge(long maxBytes) {
    return ApiException.of(
        Code.TOO_LARGE, "The file exceeds the maximum size of " + maxBytes + " bytes.");
  }

  record RoomFileList(
      List<RoomFileView> files,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String nextCursor) {}

  record RoomFileView(@JsonUnwrapped Attachment file, long seq, UserId userId, Instant timestamp) {

    static RoomFileView of(RoomFile sent) {
      return new RoomFileView(sent.file(), sent.seq(), sent.sender(), sent.timestamp());
    }
  }

  private ApiResponse list(ApiRequest request) {
    RoomId room = request.roomInPath();
    access.requireReader(request);
    Slice<RoomFile> slice =
        files
            .store()
            .listByRoom(
                room, request.queryText("cursor"), request.limit(MAX_LINKS, DEFAULT_PAGE_SIZE));
    return ApiResponse.ok(
        new RoomFileList(
            slice.items().stream().map(RoomFileView::of).toList(), slice.nextCursor()));
  }

  private ApiResponse delete(ApiRequest request) {
    FileId file = new FileId(request.idInPath("file_id"));
    return switch (files.store().delete(file, request.userId())) {
      case DeleteResult.DONE -> ApiResponse.noContent();
      case DeleteResult.TAKEN ->
          throw ApiException.of(
              Code.TAKEN, "This file is attached to a message. Delete the message instead.");
      case DeleteResult.NOT_OWN ->
          throw ApiException.notAllowed("Only the user who uploaded this file can delete it.");
      case DeleteResult.NO_FILE -> throw notFound();
    };
  }

  static ApiException notFound() {
    return ApiException.notFound("file");
  }

  public record CreateLinksRequest(
      @Nullable List<@Nullable String> fileIds, @Nullable Boolean preview) {}

  record CreateLinksResponse(List<FileLinkView> links) {}

  record FileLinkView(
      FileId fileId,
      String url,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String previewUrl,
      Instant expiresAt,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean hasTranscript) {}

  private ApiResponse link(ApiRequest request) {
    CreateLinksRequest body = request.body(CreateLinksRequest.class);
    List<FileId> requested =
        RequestFields.files(RequestFields.required(body.fileIds(), "file_ids"));
    if (requested.size() > MAX_LINKS) {
      throw ApiException.invalid("file_ids must have at most " + MAX_LINKS + " items");
    }
    Instant expiresAt = files.links().expiry();
    Credential credential = request.caller().credential();
    boolean preview = Boolean.TRUE.equals(body.preview());
    return ApiResponse.ok(
        new CreateLinksResponse(
            files.store().findReadable(requested, request.userId(), preview).stream()
                .map(found -> link(found, credential, expiresAt))
                .toList()));
  }

  private FileLinkView link(ReadableFile found, Credential credential, Instant expiresAt) {
    Attachment file = found.file();
    // Tells clients that the scanner may block the download, and bypasses unscanned cached copies.
    boolean isScanning =
        files.storage().filter(storage -> storage.scanner().policy().isScanning()).isPresent();
    String url =
        Api.BASE
            + "/files/"
            + file.fileId()
            + "?key="
            + files.links().sign(file.fileId(), credential)
            + (found.isMember() ? "" : "&unjoined=true")
            + (isScanning ? "&scan=true" : "");
    return new FileLinkView(
        file.fileId(),
        url,
        file.previews().isEmpty() ? null : url + "&preview=" + file.previews().getFirst(),
        expiresAt,
        found.hasTranscript());
  }

  static ApiException overQuota(ReservationResult.QuotaExceeded full) {
    String owner =
        switch (full.scope()) {
          case SERVER -> "this server";
          case PERSON -> "your files";
        };
    return ApiException.overQuota(
        "The storage quota for %s is %d bytes, and only %d bytes are left."
            .formatted(owner, full.quota(), full.left()),
        new ApiException.Quota(ApiJson.wireName(full.scope()), full.quota(), full.left()));
  }
}
