package io.kodama.feature.notifications.push.webpush;

import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.ECPublicKeySpec;
import java.security.spec.InvalidKeySpecException;
import javax.crypto.KeyAgreement;

/** P-256 keys in the encodings of Web Push: uncompressed points and raw scalars. */
final class P256 {

  static final int NUMBER_BYTES = 32;
  static final int POINT_BYTES = 1 + 2 * NUMBER_BYTES;

  private static final byte UNCOMPRESSED = 4;
  private static final String CURVE = "secp256r1";

  private P256() {}

  static KeyPair newPair() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec(CURVE));
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw unavailable(e);
    }
  }

  /**
   * @throws InvalidKeySpecException if the bytes are not a point on the curve
   */
  static ECPublicKey publicKey(byte[] point) throws InvalidKeySpecException {
    if (point.length != POINT_BYTES || point[0] != UNCOMPRESSED) {
      throw new InvalidKeySpecException("not an uncompressed point");
    }
    ECPoint coordinates = new ECPoint(number(point, 1), number(point, 1 + NUMBER_BYTES));
    ECParameterSpec curve = curve();
    requireOnCurve(coordinates, curve);
    try {
      return (ECPublicKey)
          KeyFactory.getInstance("EC").generatePublic(new ECPublicKeySpec(coordinates, curve));
    } catch (InvalidKeySpecException e) {
      throw e;
    } catch (GeneralSecurityException e) {
      throw unavailable(e);
    }
  }

  /**
   * Prevents invalid-curve attacks, in which a key agreement with a point off the curve leaks bits
   * of the private key.
   */
  private static void requireOnCurve(ECPoint point, ECParameterSpec spec)
      throws InvalidKeySpecException {
    BigInteger p = ((java.security.spec.ECFieldFp) spec.getCurve().getField()).getP();
    BigInteger x = point.getAffineX();
    BigInteger y = point.getAffineY();
    BigInteger right =
        x.pow(3).add(spec.getCurve().getA().multiply(x)).add(spec.getCurve().getB()).mod(p);
    if (x.compareTo(p) >= 0 || y.compareTo(p) >= 0 || !y.pow(2).mod(p).equals(right)) {
      throw new InvalidKeySpecException("not a point on the curve");
    }
  }

  static ECPrivateKey privateKey(byte[] number) throws InvalidKeySpecException {
    try {
      return (ECPrivateKey)
          KeyFactory.getInstance("EC")
              .generatePrivate(new ECPrivateKeySpec(new BigInteger(1, number), curve()));
    } catch (InvalidKeySpecException e) {
      throw e;
    } catch (GeneralSecurityException e) {
      throw unavailable(e);
    }
  }

  static byte[] point(ECPublicKey key) {
    byte[] point = new byte[POINT_BYTES];
    point[0] = UNCOMPRESSED;
    put(key.getW().getAffineX(), point, 1);
    put(key.getW().getAffineY(), point, 1 + NUMBER_BYTES);
    return point;
  }

  static byte[] number(ECPrivateKey key) {
    byte[] number = new byte[NUMBER_BYTES];
    put(key.getS(), number, 0);
    return number;
  }

  /** Returns the ECDH shared secret. */
  static byte[] agree(ECPrivateKey own, ECPublicKey other) {
    try {
      KeyAgreement agreement = KeyAgreement.getInstance("ECDH");
      agreement.init(own);
      agreement.doPhase(other, true);
      return agreement.generateSecret();
    } catch (GeneralSecurityException e) {
      throw unavailable(e);
    }
  }

  private static BigInteger number(byte[] bytes, int from) {
    return new BigInteger(1, bytes, from, NUMBER_BYTES);
  }

  private static void put(BigInteger number, byte[] target, int from) {
    byte[] bytes = number.toByteArray(); // may have a leading sign byte, or be shorter
    int length = Math.min(bytes.length, NUMBER_BYTES);
    System.arraycopy(bytes, bytes.length - length, target, from + NUMBER_BYTES - length, length);
  }

  private static ECParameterSpec curve() {
    try {
      AlgorithmParameters parameters = AlgorithmParameters.getInstance("EC");
      parameters.init(new ECGenParameterSpec(CURVE));
      return parameters.getParameterSpec(ECParameterSpec.class);
    } catch (GeneralSecurityException e) {
      throw unavailable(e);
    }
  }

  static IllegalStateException unavailable(GeneralSecurityException e) {
    return new IllegalStateException(
        "This Java runtime lacks the algorithms required for Web Push", e);
  }
}
