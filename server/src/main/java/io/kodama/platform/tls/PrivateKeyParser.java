package io.kodama.platform.tls;

import java.io.ByteArrayOutputStream;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.RSAKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.Optional;

/** Parses private keys in the PKCS #8, PKCS #1 and SEC 1 formats. */
final class PrivateKeyParser {

  private static final byte[] TEST_DATA = {1, 2, 3};
  private static final byte[] VERSION = {2, 1, 0};

  private static final int SEQUENCE = 0x30;
  private static final int OCTET_STRING = 0x04;

  private PrivateKeyParser() {}

  /**
   * Returns the private key for a certificate's public key, or empty if they do not match.
   *
   * @throws GeneralSecurityException if this Java runtime does not support the key type
   */
  static Optional<PrivateKey> parse(PemBlock part, PublicKey publicKey)
      throws GeneralSecurityException {
    byte[] pkcs8 =
        part.label().equals("PRIVATE KEY") ? part.content() : toPkcs8(part.content(), publicKey);
    try {
      PrivateKey key =
          KeyFactory.getInstance(publicKey.getAlgorithm())
              .generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
      return isKeyPair(key, publicKey) ? Optional.of(key) : Optional.empty();
    } catch (InvalidKeySpecException | InvalidKeyException e) {
      return Optional.empty();
    }
  }

  private static boolean isKeyPair(PrivateKey key, PublicKey publicKey)
      throws GeneralSecurityException {
    if (key instanceof RSAKey ours && publicKey instanceof RSAKey theirs) {
      return ours.getModulus().equals(theirs.getModulus());
    }
    Signature signature =
        Signature.getInstance(
            key.getAlgorithm().equals("EC") ? "SHA256withECDSA" : key.getAlgorithm());
    signature.initSign(key);
    signature.update(TEST_DATA);
    byte[] signed = signature.sign();
    signature.initVerify(publicKey);
    signature.update(TEST_DATA);
    return signature.verify(signed);
  }

  /**
   * Wraps a legacy key (PKCS #1 or SEC 1) in PKCS #8. The legacy formats do not always identify the
   * algorithm, so it is taken from the certificate (RFC 5208, section 5; RFC 5280, section 4.1).
   */
  private static byte[] toPkcs8(byte[] key, PublicKey publicKey) {
    byte[] info = publicKey.getEncoded();
    int algorithmOffset = contentOffset(info, 0);
    int end = contentOffset(info, algorithmOffset) + lengthAt(info, algorithmOffset);
    byte[] algorithm = Arrays.copyOfRange(info, algorithmOffset, end);
    return der(SEQUENCE, VERSION, algorithm, der(OCTET_STRING, key));
  }

  private static byte[] der(int tag, byte[]... contents) {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    for (byte[] part : contents) {
      content.writeBytes(part);
    }
    ByteArrayOutputStream element = new ByteArrayOutputStream();
    element.write(tag);
    int length = content.size(); // two length bytes are enough for any key
    if (length >= 0x100) {
      element.write(0x82);
      element.write(length >> 8);
    } else if (length >= 0x80) {
      element.write(0x81);
    }
    element.write(length);
    element.writeBytes(content.toByteArray());
    return element.toByteArray();
  }

  /** Returns the offset of the content of the DER element at a position. */
  private static int contentOffset(byte[] der, int position) {
    int length = der[position + 1];
    return position + 2 + (length < 0 ? length & 0x7F : 0);
  }

  private static int lengthAt(byte[] der, int position) {
    int first = der[position + 1];
    if (first >= 0) {
      return first;
    }
    int length = 0;
    for (int i = position + 2; i < contentOffset(der, position); i++) {
      length = length << 8 | Byte.toUnsignedInt(der[i]);
    }
    return length;
  }
}
