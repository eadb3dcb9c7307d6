package io.kodama.feature.attachments;

import io.kodama.model.UploadId;
import io.kodama.platform.blob.UploadPartStore;
import java.io.IOException;
import java.io.InputStream;
import java.util.Iterator;
import java.util.List;

/** Reads the parts of an upload as one stream, opening them in sequence. Not thread-safe. */
final class UploadPartsInputStream extends InputStream {

  private final UploadPartStore parts;
  private final UploadId upload;
  private final Iterator<Long> remaining;
  private InputStream current = InputStream.nullInputStream();

  UploadPartsInputStream(UploadPartStore parts, UploadId upload, List<Long> numbers) {
    this.parts = parts;
    this.upload = upload;
    this.remaining = numbers.iterator();
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    int read = current.read(bytes, offset, length);
    while (read < 0 && remaining.hasNext()) {
      current.close();
      current = parts.read(upload, remaining.next());
      read = current.read(bytes, offset, length);
    }
    return read;
  }

  @Override
  public void close() throws IOException {
    current.close();
  }
}
