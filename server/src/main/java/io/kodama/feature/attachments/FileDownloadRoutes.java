package io.kodama.feature.attachments;

import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Caller;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.IntegrationRequests;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.RequestAuthenticator;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.Credential;
import io.kodama.model.FileId;
import io.kodama.model.UserId;
import io.kodama.platform.http.IntegrationType;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Serves file downloads that are authorized by a signed link or a token. */
record FileDownloadRoutes(AttachmentServices files, RequestAuthenticator authenticator)
    implements Routes {

  private static final int MAX_KEY_LENGTH = 2_048;

  private static final String PATH = "/files/:file_id";

  /** Percent-encoding could hide the parameter's name. */
  private static final Pattern POSSIBLE_LINK_KEY = Pattern.compile("(?i)key|%");

  @Override
  public List<Endpoint> endpoints() {
    return List.of(Endpoint.unauthenticated("GET", PATH, this::download));
  }

  /** A download requires a valid token unless the URL has the key of a download link. */
  static Set<IntegrationType> integrationsOf(IntegrationRequests.Request request) {
    return request.operation().equals("GET " + PATH)
            && !POSSIBLE_LINK_KEY.matcher(request.query()).find()
        ? request.tokenTypes()
        : Set.of();
  }

  private ApiResponse download(ApiRequest request) {
    FileId file = new FileId(request.idInPath("file_id"));
    UserId reader = authorize(request, file);
    return new FileDownloads(files).serve(request, file, reader);
  }

  private UserId authorize(ApiRequest request, FileId file) {
    String key = request.queryText("key", MAX_KEY_LENGTH);
    if (key != null) {
      return files
          .links()
          .verify(file, key)
          .filter(authenticator::mayRead)
          .map(Credential::owner)
          .map(Credential.Holder::userId)
          .orElseThrow(
              () ->
                  ApiException.notAllowed(
                      "This link has expired or was revoked. Request a new one."));
    }
    return switch (authenticator.authenticate(request.headers(), Permission.READ)) {
      case Caller.Person person -> person.userId();
      case Caller.Application _, Caller.Anonymous _ -> throw FileRoutes.notFound();
    };
  }
}
