package io.kodama.platform.media;

/**
 * The header of an element of a WebM or Matroska file (RFC 8794).
 *
 * @param content the position of the content
 * @param size the size of the content in bytes. It is meaningless for a segment or cluster that a
 *     recorder has left open.
 */
record EbmlElement(int id, long content, long size) {

  static final String SIGNATURE = "\u001AE\u00DF\u00A3";

  static final int SEGMENT = 0x18538067;
  static final int CLUSTER = 0x1F43B675;

  /**
   * @throws IndexOutOfBoundsException if the header is truncated or invalid
   */
  static EbmlElement at(MediaBytes file, long position) {
    int idLength = numberLength(file, position);
    int sizeLength = numberLength(file, position + idLength);
    if (idLength > 4 || sizeLength > 8) {
      throw new IndexOutOfBoundsException("invalid EBML header at byte " + position);
    }
    return new EbmlElement(
        (int) file.bigEndian(position, idLength),
        position + idLength + sizeLength,
        file.bigEndian(position + idLength, sizeLength) & ((1L << (7 * sizeLength)) - 1));
  }

  /** The leading zero bits of a variable-length number state its length. */
  static int numberLength(MediaBytes file, long position) {
    return Integer.numberOfLeadingZeros(file.byteAt(position)) - 23;
  }

  long end() {
    return content + size;
  }

  /** Reads the content as an unsigned integer. */
  long number(MediaBytes file) {
    return file.bigEndian(content, (int) Math.min(size, 8));
  }
}
