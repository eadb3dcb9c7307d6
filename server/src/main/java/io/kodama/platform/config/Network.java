package io.kodama.platform.config;

import java.net.InetAddress;

/**
 * A range of IP addresses in CIDR notation (RFC 4632, RFC 4291).
 *
 * @param address any address in the range
 * @param prefixBits the number of leading bits that all its addresses share
 */
public record Network(InetAddress address, int prefixBits) {

  public Network {
    if (prefixBits < 0 || prefixBits > address.getAddress().length * Byte.SIZE) {
      throw new IllegalArgumentException("no such prefix: /" + prefixBits);
    }
  }

  /**
   * Parses {@code 10.0.0.0/8} or a single address, without a DNS lookup.
   *
   * @throws IllegalArgumentException for any other text
   */
  public static Network parse(String text) {
    int slash = text.indexOf('/');
    InetAddress address = InetAddress.ofLiteral(slash < 0 ? text : text.substring(0, slash));
    int bits =
        slash < 0
            ? address.getAddress().length * Byte.SIZE
            : Integer.parseInt(text.substring(slash + 1));
    return new Network(address, bits);
  }

  /** Returns whether the range contains a literal address. Returns false for any other text. */
  public boolean contains(String literal) {
    byte[] ours = address.getAddress();
    byte[] other;
    try {
      other = InetAddress.ofLiteral(literal).getAddress();
    } catch (IllegalArgumentException e) {
      return false;
    }
    if (other.length != ours.length) {
      return false;
    }
    int whole = prefixBits / Byte.SIZE;
    for (int i = 0; i < whole; i++) {
      if (ours[i] != other[i]) {
        return false;
      }
    }
    int rest = prefixBits % Byte.SIZE;
    return rest == 0 || (ours[whole] ^ other[whole]) >> (Byte.SIZE - rest) == 0;
  }

  @Override
  public String toString() {
    return address.getHostAddress() + "/" + prefixBits;
  }
}
