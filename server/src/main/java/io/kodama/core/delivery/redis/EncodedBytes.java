package io.kodama.core.delivery.redis;

/** Encoded bytes, compared by identity. */
final class EncodedBytes {

  private final byte[] bytes;

  EncodedBytes(WireWriter written) {
    this.bytes = written.toBytes();
  }

  int length() {
    return bytes.length;
  }

  void writeTo(WireWriter out) {
    out.raw(bytes);
  }
}
