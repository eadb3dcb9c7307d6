package io.kodama.feature.mcp;

import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationErrorResponse;
import com.nimbusds.oauth2.sdk.AuthorizationRequest;
import com.nimbusds.oauth2.sdk.AuthorizationSuccessResponse;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.OAuth2Error;
import com.nimbusds.oauth2.sdk.ResponseMode;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An authorization request whose client and redirect URI are verified.
 *
 * <p>The server stores nothing until a user approves. The parameters are encoded as one path
 * segment of the consent page, so they survive signing in, and are validated on each use.
 */
record ConsentRequest(
    OAuthClient client, URI redirectUri, Map<String, List<String>> parameters, OAuthUrls urls) {

  private static final Set<String> USED_PARAMETERS =
      Set.of(
          "response_type",
          "client_id",
          "redirect_uri",
          "scope",
          "state",
          "code_challenge",
          "code_challenge_method",
          "resource");
  private static final Pattern S256_CHALLENGE = Pattern.compile("[\\w-]{43}");

  /** Encodes the query of an authorization request. The result is never empty. */
  static String encode(Map<String, String> query) {
    Map<String, List<String>> used = new HashMap<>(Map.of("client_id", List.of("")));
    query.forEach((name, value) -> used.put(name, List.of(value)));
    used.keySet().retainAll(USED_PARAMETERS);
    byte[] text = URLUtils.serializeParameters(used).getBytes(StandardCharsets.UTF_8);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(text);
  }

  /**
   * Reads the result of {@link #encode}.
   *
   * @throws OAuthException with an error that must not be sent to the redirect URI
   */
  static ConsentRequest decode(
      String encoded, Function<String, OAuthClient> clients, OAuthUrls urls) {
    try {
      String query = new String(Base64.getUrlDecoder().decode(encoded), StandardCharsets.UTF_8);
      Map<String, List<String>> parameters = new HashMap<>(URLUtils.parseParameters(query));
      parameters.keySet().retainAll(USED_PARAMETERS);
      OAuthClient client = clients.apply(first(parameters, "client_id"));
      String uri = first(parameters, "redirect_uri");
      return new ConsentRequest(
          client, client.redirectUri(uri.isEmpty() ? null : URI.create(uri)), parameters, urls);
    } catch (IllegalArgumentException e) {
      throw new OAuthException(
          OAuth2Error.INVALID_REQUEST, "The request or its redirect_uri is malformed.");
    }
  }

  private static String first(Map<String, List<String>> parameters, String name) {
    return parameters.getOrDefault(name, List.of("")).getFirst();
  }

  /** Checks the other parameters. Returns the error for the client, if there is one. */
  Optional<ErrorObject> validate() {
    try {
      AuthorizationRequest request =
          OAuthException.parseOrThrow(
              OAuth2Error.INVALID_REQUEST, () -> AuthorizationRequest.parse(parameters));
      if (!ResponseType.CODE.equals(request.getResponseType())) {
        return Optional.of(
            OAuth2Error.UNSUPPORTED_RESPONSE_TYPE.setDescription("response_type must be code."));
      }
      if (!CodeChallengeMethod.S256.equals(request.getCodeChallengeMethod())
          || !S256_CHALLENGE.matcher(codeChallenge()).matches()) {
        return Optional.of(
            OAuth2Error.INVALID_REQUEST.setDescription(
                "PKCE is required. Send a code_challenge with the method S256."));
      }
      urls.requireOwnResource(request.getResources());
      return Optional.empty();
    } catch (OAuthException e) {
      return Optional.of(e.error());
    }
  }

  /** Returns the widest scope that the user may grant. Call it only for a valid request. */
  McpScope scope() {
    return McpScope.widestIn(Scope.parse(first(parameters, "scope"))).orElse(McpScope.WRITE);
  }

  String codeChallenge() {
    return first(parameters, "code_challenge");
  }

  URI successUrl(AuthorizationCode code) {
    return new AuthorizationSuccessResponse(
            redirectUri, code, null, state(), urls.issuer(), ResponseMode.QUERY)
        .toURI();
  }

  URI errorUrl(ErrorObject error) {
    return new AuthorizationErrorResponse(
            redirectUri, error, state(), urls.issuer(), ResponseMode.QUERY)
        .toURI();
  }

  private @Nullable State state() {
    return State.parse(first(parameters, "state"));
  }
}
