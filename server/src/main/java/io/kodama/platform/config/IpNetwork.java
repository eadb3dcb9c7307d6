package io.kodama.platform.config;

import java.net.InetAddress;

/**
 * A range of IP addresses in CIDR notation (RFC 4632, RFC 4291).
 *
 * @param address any address in the range
 * @param prefixBits the number of leading bits that all its addresses share
 */
public record IpNetwork(InetAddress address, int prefixBits) {

  public IpNetwork {
    if (prefixBits < 0 || prefixBits > address.getAddress().length * Byte.SIZE) {
      throw new IllegalArgumentException("invalid prefix length: /" + prefixBits);
    }
  }

  /**
   * Parses {@code 10.0.0.0/8} or a single address, without a DNS lookup.
   *
   * @throws IllegalArgumentException for any other text
   */
  public static IpNetwork parse(String text) {
    int slash = text.indexOf('/');
    InetAddress address = InetAddress.ofLiteral(slash < 0 ? text : text.substring(0, slash));
    int bits =
        slash < 0
            ? address.getAddress().length * Byte.SIZE
            : Integer.parseInt(text.substring(slash + 1));
    return new IpNetwork(address, bits);
  }

  /** Returns whether the range contains a literal address. Returns false for any other text. */
  public boolean contains(String literal) {
    byte[] prefix = address.getAddress();
    byte[] other;
    try {
      other = InetAddress.ofLiteral(literal).getAddress();
    } catch (IllegalArgumentException e) {
      return false;
    }
    if (other.length != prefix.length) {
      return false;
    }
    int fullBytes = prefixBits / Byte.SIZE;
    for (int i = 0; i < fullBytes; i++) {
      if (prefix[i] != other[i]) {
        return false;
      }
    }
    int remainingBits = prefixBits % Byte.SIZE;
    return remainingBits == 0
        || (prefix[fullBytes] ^ other[fullBytes]) >> (Byte.SIZE - remainingBits) == 0;
  }

  @Override
  public String toString() {
    return address.getHostAddress() + "/" + prefixBits;
  }
}
