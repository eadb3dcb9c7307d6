package io.kodama.feature.signin.passkey;

import com.webauthn4j.converter.util.ObjectConverter;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.dataformat.cbor.CBORFactory;
import tools.jackson.dataformat.cbor.CBORMapper;

/**
 * Limits the parsers of WebAuthn4J, which uses Jackson 3. A credential contains JSON and CBOR in
 * Base64, where the limits of the request body cannot see them.
 */
final class PasskeyParsers {

  private static final StreamReadConstraints LIMITS =
      StreamReadConstraints.builder().maxNestingDepth(32).maxTokenCount(5_000).build();

  /** The cache would keep the field names of rejected credentials in memory. */
  private static final TokenStreamFactory.Feature NAME_CACHE =
      TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES;

  private PasskeyParsers() {}

  static ObjectConverter converter() {
    return new ObjectConverter(
        new JsonMapper(
            JsonFactory.builder().streamReadConstraints(LIMITS).disable(NAME_CACHE).build()),
        new CBORMapper(
            CBORFactory.builder().streamReadConstraints(LIMITS).disable(NAME_CACHE).build()));
  }
}
