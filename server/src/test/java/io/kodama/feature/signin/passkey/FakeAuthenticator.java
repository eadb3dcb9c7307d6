package io.kodama.feature.signin.passkey;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.webauthn4j.converter.util.ObjectConverter;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;

/** A software WebAuthn authenticator with one passkey. It also plays the role of the browser. */
public final class FakeAuthenticator {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int PRESENT_AND_VERIFIED = 0x05;
  private static final int WITH_KEY = 0x40;

  private final KeyPair pair;
  private final byte[] id;
  private int count;

  public FakeAuthenticator() {
    id = new byte[16];
    new SecureRandom().nextBytes(id);
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"));
      pair = generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }

  private FakeAuthenticator(byte[] id, KeyPair pair, int count) {
    this.id = id;
    this.pair = pair;
    this.count = count;
  }

  /** Returns the state as text for {@link #restore}. */
  public String save() {
    return String.join(
        " ",
        base64(id),
        base64(pair.getPublic().getEncoded()),
        base64(pair.getPrivate().getEncoded()),
        Integer.toString(count));
  }

  public static FakeAuthenticator restore(String saved) {
    String[] parts = saved.split(" ", -1);
    Base64.Decoder decoder = Base64.getUrlDecoder();
    try {
      KeyFactory keys = KeyFactory.getInstance("EC");
      KeyPair pair =
          new KeyPair(
              keys.generatePublic(new X509EncodedKeySpec(decoder.decode(parts[1]))),
              keys.generatePrivate(new PKCS8EncodedKeySpec(decoder.decode(parts[2]))));
      return new FakeAuthenticator(decoder.decode(parts[0]), pair, Integer.parseInt(parts[3]));
    } catch (GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }

  /** Sets the signature counter, to simulate a clone made earlier. */
  public void setSignCount(int before) {
    count = before;
  }

  /** Creates a credential for the given registration options. */
  public String createCredential(String options, String origin) {
    JsonNode request = read(options);
    ByteArrayOutputStream data = new ByteArrayOutputStream();
    data.writeBytes(
        authenticatorData(request.at("/rp/id").textValue(), PRESENT_AND_VERIFIED | WITH_KEY));
    data.writeBytes(new byte[16]);
    data.writeBytes(ByteBuffer.allocate(2).putShort((short) id.length).array());
    data.writeBytes(id);
    ECPublicKey key = (ECPublicKey) pair.getPublic();
    Map<Integer, Object> cose = new LinkedHashMap<>();
    cose.put(1, 2);
    cose.put(3, -7);
    cose.put(-1, 1);
    cose.put(-2, coordinate(key.getW().getAffineX().toByteArray()));
    cose.put(-3, coordinate(key.getW().getAffineY().toByteArray()));
    data.writeBytes(cbor(cose));
    Map<String, Object> attestation = new LinkedHashMap<>();
    attestation.put("fmt", "none");
    attestation.put("attStmt", Map.of());
    attestation.put("authData", data.toByteArray());
    return credential(
        Map.of(
            "clientDataJSON", base64(clientData("webauthn.create", request, origin)),
            "attestationObject", base64(cbor(attestation))));
  }

  /** Signs an assertion for the given request options. */
  public String signAssertion(String options, String origin) {
    JsonNode request = read(options);
    byte[] data = authenticatorData(request.get("rpId").textValue(), PRESENT_AND_VERIFIED);
    byte[] client = clientData("webauthn.get", request, origin);
    try {
      Signature signature = Signature.getInstance("SHA256withECDSA");
      signature.initSign(pair.getPrivate());
      signature.update(data);
      signature.update(sha256(client));
      return credential(
          Map.of(
              "clientDataJSON", base64(client),
              "authenticatorData", base64(data),
              "signature", base64(signature.sign())));
    } catch (GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }

  private byte[] authenticatorData(String server, int flags) {
    return ByteBuffer.allocate(37)
        .put(sha256(server.getBytes(StandardCharsets.UTF_8)))
        .put((byte) flags)
        .putInt(++count)
        .array();
  }

  private static byte[] clientData(String type, JsonNode request, String origin) {
    return write(
            Map.of(
                "type", type, "challenge", request.get("challenge").textValue(), "origin", origin))
        .getBytes(StandardCharsets.UTF_8);
  }

  private String credential(Map<String, String> response) {
    return write(
        Map.of(
            "id",
            base64(id),
            "rawId",
            base64(id),
            "type",
            "public-key",
            "response",
            response,
            "clientExtensionResults",
            Map.of()));
  }

  private static byte[] cbor(Object value) {
    return new ObjectConverter().getCborMapper().writeValueAsBytes(value);
  }

  /**
   * Encodes a coordinate as exactly 32 bytes, regardless of the sign byte and length of the Java
   * encoding.
   */
  private static byte[] coordinate(byte[] number) {
    byte[] padded = new byte[32 + number.length];
    System.arraycopy(number, 0, padded, 32, number.length);
    return Arrays.copyOfRange(padded, number.length, padded.length);
  }

  private static byte[] sha256(byte[] bytes) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(bytes);
    } catch (GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }

  private static String base64(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  private static JsonNode read(String json) {
    try {
      return JSON.readTree(json);
    } catch (JsonProcessingException e) {
      throw new AssertionError(json, e);
    }
  }

  private static String write(Object value) {
    try {
      return JSON.writeValueAsString(value);
    } catch (JsonProcessingException e) {
      throw new AssertionError(e);
    }
  }
}
