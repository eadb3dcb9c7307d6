package io.kodama.core.delivery.redis;

/** Bytes as they travel; equal only to itself. */
final class Encoded {

  private final byte[] bytes;

  Encoded(WireWriter written) {
    this.bytes = written.toBytes();
  }

  int length() {
    return bytes.length;
  }

  void writeTo(WireWriter out) {
    out.raw(bytes);
  }
}
