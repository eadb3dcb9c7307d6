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

/** Private keys of certificates, in the three forms in which programs write them. */
final class PrivateKeys {

  private static final byte[] ANY = {1, 2, 3};
  private static final byte[] VERSION = {2, 1, 0};

  private static final int SEQUENCE = 0x30;
  private static final int OCTETS = 0x04;

  private PrivateKeys() {}

  /**
   * The key of a certificate; empty when it is the key of another one.
   *
   * @throws GeneralSecurityException when this Java runtime cannot use such keys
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
   * PKCS #8 around a key in the older form of its kind (PKCS #1, SEC 1), which does not always say
   * what kind that is; its certificate does (RFC 5208, section 5; RFC 5280, section 4.1).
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
    int length = content.size(); // no key is longer than two bytes can say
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

  /** Where the content of the element at a position begins. */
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
