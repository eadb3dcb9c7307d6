package io.kodama.feature.signin.oidc;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.proc.JWSKeySelector;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.util.JSONObjectUtils;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import java.io.IOException;
import java.net.URI;
import java.util.HashSet;
import java.util.Set;
import net.minidev.json.JSONObject;

/**
 * An identity provider's discovery document: its endpoints and signing keys. Keys are fetched on
 * demand, cached for minutes, and refetched immediately for a token with an unknown key.
 * Thread-safe.
 */
record OpenIdDiscovery(
    OIDCProviderMetadata metadata, IssuerMatcher issuers, JWSKeySelector<SecurityContext> keys) {

  private static final String DISCOVERY_PATH = "/.well-known/openid-configuration";

  /**
   * @throws IOException if the document is unavailable or belongs to another provider
   */
  static OpenIdDiscovery fetch(String issuer, OpenIdHttpClient http) throws IOException {
    String address = (issuer.endsWith("/") ? issuer.substring(0, issuer.length() - 1) : issuer);
    try {
      String text =
          http.retrieveResource(URI.create(address + DISCOVERY_PATH).toURL()).getContent();
      JSONObject document = JSONObjectUtils.parse(text);
      String stated = JSONObjectUtils.getString(document, "issuer");
      IssuerMatcher issuers =
          IssuerMatcher.of(issuer, stated)
              .orElseThrow(
                  () ->
                      new IOException(
                          "%s reports a different issuer: %s"
                              .formatted(address + DISCOVERY_PATH, stated)));
      document.put(
          "issuer", issuer); // Microsoft's issuer contains a placeholder and is not a valid URI.
      OIDCProviderMetadata metadata = OIDCProviderMetadata.parse(document);
      if (metadata.getAuthorizationEndpointURI() == null
          || metadata.getTokenEndpointURI() == null
          || metadata.getJWKSetURI() == null) {
        throw new IOException(
            address
                + DISCOVERY_PATH
                + " is missing authorization_endpoint, token_endpoint or jwks_uri");
      }
      JWKSource<SecurityContext> source =
          JWKSourceBuilder.create(metadata.getJWKSetURI().toURL(), http)
              .refreshAheadCache(false)
              .retrying(true)
              .build();
      Set<JWSAlgorithm> asymmetricAlgorithms = new HashSet<>(JWSAlgorithm.Family.RSA);
      asymmetricAlgorithms.addAll(JWSAlgorithm.Family.EC);
      return new OpenIdDiscovery(
          metadata, issuers, new JWSVerificationKeySelector<>(asymmetricAlgorithms, source));
    } catch (ParseException | IllegalArgumentException e) {
      throw new IOException(
          address + DISCOVERY_PATH + " is not a valid OpenID Connect discovery document", e);
    }
  }
}
