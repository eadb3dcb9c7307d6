package io.kodama.feature.mcp;

import com.nimbusds.oauth2.sdk.AbstractOptionallyIdentifiedRequest;
import com.nimbusds.oauth2.sdk.GrantType;
import com.nimbusds.oauth2.sdk.OAuth2Error;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import com.nimbusds.oauth2.sdk.auth.PlainClientSecret;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.client.ClientInformation;
import com.nimbusds.oauth2.sdk.client.ClientMetadata;
import com.nimbusds.oauth2.sdk.client.RegistrationError;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.util.JSONObjectUtils;
import io.kodama.core.auth.Secrets;
import io.kodama.core.rest.ApiJson;
import io.kodama.core.store.TokenHash;
import io.kodama.platform.runtime.Json;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Date;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Registers, finds and authenticates OAuth clients. Thread-safe; blocks. */
record OAuthClients(
    OAuthClientStore store,
    ClientMetadataDocuments documents,
    Supplier<McpSettings> settings,
    InstantSource clock) {

  static final List<GrantType> GRANT_TYPES =
      List.of(GrantType.AUTHORIZATION_CODE, GrantType.REFRESH_TOKEN);
  static final List<ClientAuthenticationMethod> AUTHENTICATION_METHODS =
      List.of(
          ClientAuthenticationMethod.NONE,
          ClientAuthenticationMethod.CLIENT_SECRET_BASIC,
          ClientAuthenticationMethod.CLIENT_SECRET_POST);

  static final Duration UNUSED_TTL = Duration.ofDays(7);

  /** Longer than the lifetime of a grant, because clients keep their registration to reconnect. */
  private static final Duration USED_TTL = Duration.ofDays(365);

  private static final Secrets SECRETS = new Secrets();

  /** Registers a client (RFC 7591). The result holds the only copy of its secret. */
  ClientInformation register(String json) {
    if (Json.isTooComplex(json)) {
      throw new OAuthException(
          RegistrationError.INVALID_CLIENT_METADATA, "The JSON has too many values or levels.");
    }
    ClientMetadata metadata =
        OAuthException.parseOrThrow(
            RegistrationError.INVALID_CLIENT_METADATA,
            () -> OAuthClient.parseMetadata(JSONObjectUtils.parse(json)));
    metadata.setGrantTypes(Set.copyOf(GRANT_TYPES));
    metadata.applyDefaults();
    ClientAuthenticationMethod method = metadata.getTokenEndpointAuthMethod();
    if (!AUTHENTICATION_METHODS.contains(method)) {
      throw new OAuthException(
          RegistrationError.INVALID_CLIENT_METADATA,
          "token_endpoint_auth_method must be one of " + AUTHENTICATION_METHODS);
    }
    Secret secret = method.equals(ClientAuthenticationMethod.NONE) ? null : new Secret();
    OAuthClient client =
        OAuthClient.of(
            SECRETS.newCode(),
            metadata,
            secret == null ? null : Secrets.hash(secret.getValue()),
            settings.get().customRedirectUris());
    Instant now = clock.instant();
    store.add(client, now.plus(UNUSED_TTL), now);
    metadata.setName(client.name());
    metadata.setRedirectionURIs(new LinkedHashSet<>(client.redirectUris()));
    return new ClientInformation(new ClientID(client.id()), Date.from(now), metadata, secret);
  }

  /** Finds a client. This may download a document, so call it only for signed-in users. */
  OAuthClient find(String id) {
    List<URI> customUris = settings.get().customRedirectUris();
    if (ClientMetadataDocuments.isDocumentUrl(id)) {
      return documents.load(id, customUris);
    }
    return Optional.of(id)
        .filter(ApiJson::isText)
        .flatMap(key -> store.find(key, clock.instant()))
        .map(client -> client.restrictedTo(customUris))
        .orElseThrow(
            () -> invalid("The client is not registered, or its registration has expired."));
  }

  /** Returns the ID of the client that sent a request, after checking its secret if it has one. */
  String authenticate(AbstractOptionallyIdentifiedRequest request) {
    PlainClientSecret sent =
        request.getClientAuthentication() instanceof PlainClientSecret plain ? plain : null;
    ClientID clientId = sent == null ? request.getClientID() : sent.getClientID();
    if (clientId == null) {
      throw invalid("Send client_id, and authenticate with one of " + AUTHENTICATION_METHODS);
    }
    String id = clientId.getValue();
    TokenHash expected = ClientMetadataDocuments.isDocumentUrl(id) ? null : find(id).secret();
    if (expected != null
        && (sent == null || !expected.equals(Secrets.hash(sent.getClientSecret().getValue())))) {
      throw invalid("The client secret is missing or incorrect.");
    }
    return id;
  }

  /** Extends the registration of a client that has obtained tokens. */
  void recordUse(String id) {
    store.extend(id, clock.instant().plus(USED_TTL));
  }

  private static OAuthException invalid(String description) {
    return new OAuthException(OAuth2Error.INVALID_CLIENT, description);
  }
}
