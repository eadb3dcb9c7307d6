package io.kodama.bench.transfer;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.concurrent.atomic.LongAdder;
import java.util.zip.CRC32C;

/**
 * A minimal keep-alive HTTP connection for file transfers, with little client overhead. Not
 * thread-safe; intended for a virtual thread.
 */
final class FileTransferConnection implements AutoCloseable {

  private static final int BUFFER_BYTES = 128 * 1024;

  private final SocketChannel channel;
  private final ByteBuffer in = ByteBuffer.allocateDirect(BUFFER_BYTES).flip();
  private final String commonHeaders;
  private final BandwidthLimiter limiter;
  private final LongAdder transferredBytes;

  /**
   * @param transferredBytes counts file bytes as they are transferred
   */
  FileTransferConnection(
      URI api, String token, BandwidthLimiter limiter, LongAdder transferredBytes)
      throws IOException {
    int port = api.getPort() > 0 ? api.getPort() : 80;
    this.channel = SocketChannel.open(new InetSocketAddress(api.getHost(), port));
    this.commonHeaders =
        " HTTP/1.1\r\nHost: %s\r\nAuthorization: Bearer %s\r\n"
            .formatted(api.getRawAuthority(), token);
    this.limiter = limiter;
    this.transferredBytes = transferredBytes;
  }

  /** The status and content length of a response. */
  private record ResponseHead(int status, long length) {}

  /**
   * Downloads a file or a range.
   *
   * @param headers additional headers, each terminated by CRLF
   * @return the CRC32C checksum of the body
   * @throws IOException on an I/O error or if the server rejects the request
   */
  long get(String path, String headers) throws IOException {
    write("GET " + path + commonHeaders + headers + "\r\n");
    ResponseHead head = readHead();
    if (head.status() != 200 && head.status() != 206) {
      throw new IOException("%s returned %d".formatted(path, head.status()));
    }
    CRC32C checksum = new CRC32C();
    for (long left = head.length(); left > 0; ) {
      fill();
      ByteBuffer part = in.slice(in.position(), (int) Math.min(left, in.remaining()));
      in.position(in.position() + part.remaining());
      left -= part.remaining();
      recordBytes(part.remaining());
      checksum.update(part);
    }
    return checksum.getValue();
  }

  /**
   * Uploads a file.
   *
   * @param bytes the content, which is not modified
   * @return the response body
   * @throws IOException on an I/O error or if the server rejects the request
   */
  String post(String path, ByteBuffer bytes) throws IOException {
    write(
        "POST %s%sContent-Type: application/octet-stream\r\nContent-Length: %d\r\n\r\n"
            .formatted(path, commonHeaders, bytes.limit()));
    for (int at = 0; at < bytes.limit(); at += BUFFER_BYTES) {
      ByteBuffer part = bytes.slice(at, Math.min(BUFFER_BYTES, bytes.limit() - at));
      int size = part.remaining();
      while (part.hasRemaining()) {
        channel.write(part);
      }
      recordBytes(size);
    }
    return readResponse(path, 201);
  }

  void delete(String path) throws IOException {
    write("DELETE " + path + commonHeaders + "\r\n");
    readResponse(path, 204);
  }

  private void recordBytes(int bytes) {
    transferredBytes.add(bytes);
    limiter.throttle(bytes);
  }

  private String readResponse(String path, int expected) throws IOException {
    ResponseHead head = readHead();
    StringBuilder body = new StringBuilder();
    for (long left = head.length(); left > 0; left--) {
      body.append((char) readByte());
    }
    if (head.status() != expected) {
      throw new IOException("%s returned %d %s".formatted(path, head.status(), body));
    }
    return body.toString();
  }

  private void write(String text) throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.ISO_8859_1));
    while (bytes.hasRemaining()) {
      channel.write(bytes);
    }
  }

  private ResponseHead readHead() throws IOException {
    int status = Integer.parseInt(readLine().split(" ", 3)[1]);
    long length = 0;
    for (String header = readLine(); !header.isEmpty(); header = readLine()) {
      if (header.toLowerCase(Locale.ROOT).startsWith("content-length:")) {
        length = Long.parseLong(header.substring(header.indexOf(':') + 1).strip());
      }
    }
    return new ResponseHead(status, length);
  }

  private String readLine() throws IOException {
    StringBuilder line = new StringBuilder(64);
    for (byte c = readByte(); c != '\n'; c = readByte()) {
      if (c != '\r') {
        line.append((char) c);
      }
    }
    return line.toString();
  }

  private byte readByte() throws IOException {
    fill();
    return in.get();
  }

  private void fill() throws IOException {
    if (!in.hasRemaining()) {
      in.clear();
      if (channel.read(in) < 0) {
        throw new EOFException("the server closed the connection");
      }
      in.flip();
    }
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
