package io.kodama.feature.slack.chat;

import io.kodama.core.audit.Exemption;
import io.kodama.core.auth.AccessTokens;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Caller;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.RequestAuthenticator;
import io.kodama.core.rest.RequestScope;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.Credential;
import io.kodama.core.store.Right;
import io.kodama.core.uploads.FileRejectedException;
import io.kodama.feature.attachments.FileDownloads;
import io.kodama.feature.attachments.FileLinkSigner;
import io.kodama.feature.attachments.StagedUploads;
import io.kodama.feature.slack.api.SlackException;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.feature.slack.api.SlackJson;
import io.kodama.feature.slack.messages.SlackFileJson;
import io.kodama.model.Attachment;
import io.kodama.model.FileId;
import io.kodama.model.UserId;
import io.kodama.platform.capacity.FairShare;
import io.kodama.platform.capacity.FairShare.Limits;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Serves the {@code upload_url} and the {@code url_private} of files. */
public record FileTransferRoutes(
    StagedUploads uploads, RequestAuthenticator authenticator, FairShare uploadsPerBot)
    implements Routes {

  /** The Node SDK uploads all files of a message at once. */
  public FileTransferRoutes(StagedUploads uploads, RequestAuthenticator authenticator) {
    this(
        uploads,
        authenticator,
        new FairShare("uploads", Limits.withoutQueue(64, 2 * Attachment.MAX_PER_MESSAGE)));
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.stream("POST", "/:file", Permission.PUBLIC, this::upload)
            .notAudited(Exemption.CONVERSATION),
        Endpoint.unauthenticated("GET", "/:file", this::download));
  }

  /** Returns the path and query for an upload. They are signed, because the SDKs send no token. */
  static String uploadPath(FileLinkSigner signer, FileId file, String name, Credential uploader) {
    return "%s/%s?name=%s&key=%s"
        .formatted(
            SlackFileJson.BASE,
            SlackIds.file(file),
            URLEncoder.encode(name, StandardCharsets.UTF_8),
            signer.sign(subject(file, name), uploader));
  }

  private static String subject(FileId file, String name) {
    return "upload/" + file + "/" + name;
  }

  private ApiResponse upload(ApiRequest request) {
    FileId file = fileInPath(request);
    String name = request.query().getOrDefault("name", "");
    AccessTokens tokens = authenticator.tokens();
    UserId uploader =
        uploads
            .files()
            .links()
            .verify(subject(file, name), request.query().getOrDefault("key", ""))
            .filter(credential -> !tokens.isRevoked(credential))
            .map(Credential::owner)
            .map(Credential.Holder::userId)
            .filter(user -> tokens.stillHasRight(user, Right.WRITE))
            .orElseThrow(
                () ->
                    ApiException.notAllowed(
                        "This upload URL has expired or was revoked. Request a new one."));
    try (var _ = RequestScope.moveTo(uploadsPerBot, uploader)) {
      uploads.receive(file, uploader, name, Objects.requireNonNull(request.stream()));
      return ApiResponse.ok(SlackJson.ok());
    } catch (FileRejectedException rejected) {
      if (rejected.isTemporary()) {
        throw rejected.toUploadError();
      }
      return finalError(rejected.toUploadError());
    } catch (ApiException problem) {
      if (problem.code() != ApiException.Code.OVER_QUOTA) {
        throw problem;
      }
      return finalError(problem);
    }
  }

  /** The Node SDK would retry any other status for half an hour. The completion fails instead. */
  private static ApiResponse finalError(ApiException problem) {
    return ApiResponse.ok(SlackException.of(problem).toJson());
  }

  private ApiResponse download(ApiRequest request) {
    String authorization =
        Objects.requireNonNullElse(request.headers().get("Authorization"), "")
            .replace(" xoxb-", " ");
    Caller caller =
        authenticator.authenticate(Map.of("Authorization", authorization)::get, Permission.READ);
    if (!(caller instanceof Caller.Person reader)) {
      throw ApiException.notFound("file");
    }
    return new FileDownloads(uploads.files()).serve(request, fileInPath(request), reader.userId());
  }

  private static FileId fileInPath(ApiRequest request) {
    return SlackIds.parseFile(request.keyInPath("file"))
        .orElseThrow(() -> ApiException.notFound("file"));
  }
}
