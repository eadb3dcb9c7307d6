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
final class PrivateKeys {

  private static final byte[] ANY = {1, 2, 3};
  private static final byte[] VERSION = {2, 1, 0};

  private static final int SEQUENCE = 0x30;
  private static final int OCTETS = 0x04;

  private PrivateKeys() {}

  /**
   * Returns the private key for a certificate's public key, or empty if they do not match.
   *
   * @throws GeneralSecurityException if this Java runtime does not support the key type
   */
  static Optional<PrivateKey> of(Pem part, PublicKey certified) throws GeneralSecurityException {
    byte[] pkcs8 =
        part.label().equals("PRIVATE KEY") ? part.content() : wrapped(part.content(), certified);
    try {
      PrivateKey key =
          KeyFactory.getInstance(certified.getAlgorithm())
              .generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
      return belong(key, certified) ? Optional.of(key) : Optional.empty();
    } catch (InvalidKeySpecException | InvalidKeyException e) {
      return Optional.empty();
    }
  }

  private static boolean belong(PrivateKey key, PublicKey certified)
      throws GeneralSecurityException {
    if (key instanceof RSAKey ours && certified instanceof RSAKey theirs) {
      return ours.getModulus().equals(theirs.getModulus());
    }
    Signature signature =
        Signature.getInstance(
            key.getAlgorithm().equals("EC") ? "SHA256withECDSA" : key.getAlgorithm());
    signature.initSign(key);
    signature.update(ANY);
    byte[] signed = signature.sign();
    signature.initVerify(certified);
    signature.update(ANY);
    return signature.verify(signed);
  }

  /**
   * Wraps a legacy key (PKCS #1 or SEC 1) in PKCS #8. The legacy formats do not always identify the
   * algorithm, so it is taken from the certificate (RFC 5208, section 5; RFC 5280, section 4.1).
   */
  private static byte[] wrapped(byte[] key, PublicKey certified) {
    byte[] info = certified.getEncoded();
    int kind = contentOf(info, 0);
    int end = contentOf(info, kind) + lengthAt(info, kind);
    byte[] algorithm = Arrays.copyOfRange(info, kind, end);
    return der(SEQUENCE, VERSION, algorithm, der(OCTETS, key));
  }

  private static byte[] der(int tag, byte[]... contents) {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    for (byte[] part : contents) {
      content.writeBytes(part);
    }
    ByteArrayOutputStream whole = new ByteArrayOutputStream();
    whole.write(tag);
    int length = content.size(); // two length bytes are enough for any key
    if (length >= 0x100) {
      whole.write(0x82);
      whole.write(length >> 8);
    } else if (length >= 0x80) {
      whole.write(0x81);
    }
    whole.write(length);
    whole.writeBytes(content.toByteArray());
    return whole.toByteArray();
  }

  /** Returns the offset of the content of the DER element at a position. */
  private static int contentOf(byte[] der, int position) {
    int length = der[position + 1];
    return position + 2 + (length < 0 ? length & 0x7F : 0);
  }

  private static int lengthAt(byte[] der, int position) {
    int first = der[position + 1];
    if (first >= 0) {
      return first;
    }
    int length = 0;
    for (int i = position + 2; i < contentOf(der, position); i++) {
      length = length << 8 | Byte.toUnsignedInt(der[i]);
    }
    return length;
  }
}
