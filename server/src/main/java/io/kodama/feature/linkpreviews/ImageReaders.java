package io.kodama.feature.linkpreviews;

import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.Caller;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.RequestAuthenticator;
import io.kodama.core.store.Credential;
import io.kodama.model.UserId;
import org.jspecify.annotations.Nullable;

/** Identifies the user who requests an image. Thread-safe and blocking. */
record ImageReaders(ReaderLinks links, RequestAuthenticator authenticator) {
  private static final int MAX_KEY_LENGTH = 2_048;

  /**
   * @param key null if the user sent an access token instead
   */
  record Reader(UserId user, ReaderLinks.@Nullable Key key) {}

  /**
   * Returns null if the request has neither a current key nor an access token.
   *
   * @throws ApiException if its credential was revoked
   */
  @Nullable Reader identify(ApiRequest request, String path) {
    String text = request.queryText("key", MAX_KEY_LENGTH);
    ReaderLinks.Key key = text == null ? null : links.verify(path, text).orElse(null);
    if (key != null) {
      Credential.Holder owner = key.credential().owner();
      if (owner == null || !authenticator.mayRead(key.credential())) {
        throw ApiException.notFound("image");
      }
      return new Reader(owner.userId(), key);
    }
    return request.headers().get("Authorization") != null
            && authenticator.authenticate(request.headers(), Permission.READ)
                instanceof Caller.Person person
        ? new Reader(person.userId(), null)
        : null;
  }
}
