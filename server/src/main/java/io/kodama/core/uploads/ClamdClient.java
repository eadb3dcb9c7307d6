package io.kodama.core.uploads;

import io.kodama.platform.capacity.Cancellation;
import io.kodama.platform.capacity.FairShare;
import io.kodama.platform.capacity.FairShare.Limits;
import io.kodama.platform.capacity.OverloadException;
import io.kodama.platform.capacity.Requester;
import io.kodama.platform.runtime.RemoteText;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Scans content with the INSTREAM command of ClamAV's clamd. Thread-safe and blocking.
 *
 * @param maxBytes larger content is not sent
 * @param timeout for one scan, including the wait for a connection
 */
public record ClamdClient(ClamdAddress address, long maxBytes, Duration timeout) {

  private static final int CHUNK_BYTES = 64 * 1024;
  private static final int MAX_REPLY_BYTES = 1024;
  private static final int MAX_SIGNATURE_LENGTH = 200;
  private static final Pattern FOUND = Pattern.compile("stream: (.+) FOUND");

  /** Deeper than the MaxRecursion that clamd is usually given. */
  private static final int PROBE_DEPTH = 101;

  /** Below clamd's default of 10 threads. Users take turns, until their scan's timeout. */
  private static final FairShare CONNECTIONS =
      new FairShare("virus scans", new Limits(8, 6, 1_024, 256, Duration.ofDays(1)));

  /**
   * Scans the content, which the caller closes.
   *
   * @throws IOException if the content cannot be read
   */
  ScanResult scan(InputStream content, long size) throws IOException {
    if (size > maxBytes) {
      return new ScanResult.OverLimit();
    }
    Object owner = Requester.current().owner();
    Cancellation cancellation = Cancellation.current();
    FutureTask<ScanResult> scan =
        new FutureTask<>(() -> cancellation.call(() -> exchange(content, size, owner)));
    Thread.ofVirtual().name("virus-scan").start(scan);
    try {
      return scan.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof OverloadException overload) {
        throw overload;
      }
      throw new IOException("cannot read the file to scan", e);
    } catch (TimeoutException e) {
      return unavailable(
          "did not respond within "
              + timeout.toMillis()
              + " ms. Check its load and uploads.scan-timeout.");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return unavailable("had not responded when the scan was interrupted.");
    } finally {
      scan.cancel(true); // closes the channel
    }
  }

  ScanResult scan(byte[] content) {
    try {
      return scan(new ByteArrayInputStream(content), content.length);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Scans a harmless text, and returns the problem, if any. */
  public Optional<String> test() {
    return switch (scan("Kodama scanner test".getBytes(StandardCharsets.US_ASCII))) {
      case ScanResult.Clean() -> Optional.empty();
      case ScanResult.Unavailable(String reason) -> Optional.of(reason);
      case ScanResult.Infected _, ScanResult.Encrypted _, ScanResult.OverLimit _ ->
          Optional.of("clamd rejects a harmless text. Check its signatures and limits.");
    };
  }

  /**
   * Returns whether clamd has {@code AlertExceedsMax} on. No command shows its configuration, so
   * this scans a small archive that is nested too deeply.
   */
  public boolean reportsLimits() {
    byte[] archive = new byte[0];
    for (int depth = 0; depth < PROBE_DEPTH; depth++) {
      ByteArrayOutputStream outer = new ByteArrayOutputStream();
      try (ZipOutputStream zip = new ZipOutputStream(outer)) {
        zip.putNextEntry(new ZipEntry("nested.zip"));
        zip.write(archive);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      archive = outer.toByteArray();
    }
    return new ClamdClient(address, archive.length, timeout).scan(archive)
        instanceof ScanResult.OverLimit;
  }

  private ScanResult exchange(InputStream content, long size, Object owner) {
    try (var _ = CONNECTIONS.acquire(owner)) {
      // The address can be set in the browser, so no other service may receive a file or be quoted.
      if (!ping()) {
        return unavailable(
            "did not answer PING. Check that uploads.clamd is the address of clamd.");
      }
      try (SocketChannel channel = SocketChannel.open(address.resolve())) {
        boolean isComplete = send(content, size, Channels.newOutputStream(channel));
        ScanResult result = parse(readReply(channel));
        return result instanceof ScanResult.Clean && !isComplete
            ? unavailable("did not read the whole file.")
            : result;
      }
    } catch (IOException e) {
      return unavailable(
          "is not reachable ("
              + e.getMessage()
              + "). Check that it is running and that the server may connect to it.");
    }
  }

  private boolean ping() throws IOException {
    try (SocketChannel channel = SocketChannel.open(address.resolve())) {
      Channels.newOutputStream(channel).write(command("PING"));
      return readReply(channel).equals("PONG");
    }
  }

  /** Returns false if clamd has closed the connection, as it does at its StreamMaxLength. */
  private static boolean send(InputStream content, long size, OutputStream out) {
    byte[] chunk = new byte[Integer.BYTES + CHUNK_BYTES];
    try {
      out.write(command("INSTREAM"));
      for (long left = size; left > 0; left -= CHUNK_BYTES) {
        int length = (int) Math.min(left, CHUNK_BYTES);
        readChunk(content, chunk, length);
        out.write(chunk, 0, Integer.BYTES + length);
      }
      out.write(new byte[Integer.BYTES]);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /** Throws an unchecked exception, so that a storage failure is not blamed on the scanner. */
  private static void readChunk(InputStream content, byte[] chunk, int length) {
    try {
      ByteBuffer.wrap(chunk).putInt(length);
      new DataInputStream(content).readFully(chunk, Integer.BYTES, length);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static byte[] command(String name) {
    return ("z" + name + "\0").getBytes(StandardCharsets.US_ASCII);
  }

  /** Returns an empty string unless the reply is complete. */
  private static String readReply(SocketChannel channel) throws IOException {
    InputStream in = new BufferedInputStream(Channels.newInputStream(channel), MAX_REPLY_BYTES);
    StringBuilder reply = new StringBuilder();
    for (int next = in.read(); next != 0; next = in.read()) {
      if (next < 0 || reply.length() == MAX_REPLY_BYTES) {
        return "";
      }
      reply.append((char) next);
    }
    return reply.toString();
  }

  ScanResult parse(String reply) {
    if (reply.equals("stream: OK")) {
      return new ScanResult.Clean();
    }
    if (reply.startsWith("INSTREAM size limit exceeded")
        || reply.startsWith("stream: Heuristics.Limits.Exceeded")) {
      return new ScanResult.OverLimit();
    }
    if (reply.startsWith("stream: Heuristics.Encrypted.")) {
      return new ScanResult.Encrypted();
    }
    Matcher found = FOUND.matcher(reply);
    return found.matches()
        ? new ScanResult.Infected(RemoteText.sanitize(found.group(1), MAX_SIGNATURE_LENGTH))
        : unavailable("replied \"" + RemoteText.sanitize(reply) + "\". Check its log.");
  }

  private ScanResult unavailable(String problem) {
    return new ScanResult.Unavailable("clamd at " + address + " " + problem);
  }
}
