package io.kodama.platform.media;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;

/**
 * Reads unsigned numbers from a mapped file of any size. Reading a number outside the file throws
 * {@link IndexOutOfBoundsException}.
 */
record MediaBytes(MemorySegment segment) {

  long size() {
    return segment.byteSize();
  }

  int byteAt(long position) {
    return segment.get(ValueLayout.JAVA_BYTE, position) & 0xFF;
  }

  long bigEndian(long position, int length) {
    long number = 0;
    for (int i = 0; i < length; i++) {
      number = (number << 8) | byteAt(position + i);
    }
    return number;
  }

  long littleEndian(long position, int length) {
    return Long.reverseBytes(bigEndian(position, length)) >>> (64 - 8 * length);
  }

  /** Returns whether these Latin-1 characters are at the position. */
  boolean matches(long position, String text) {
    if (position < 0 || position > size() - text.length()) {
      return false;
    }
    for (int i = 0; i < text.length(); i++) {
      if (byteAt(position + i) != text.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  ByteBuffer slice(long position, int length) {
    return segment.asSlice(position, length).asByteBuffer();
  }
}
