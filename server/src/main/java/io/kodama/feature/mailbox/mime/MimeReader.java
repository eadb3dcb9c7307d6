package io.kodama.feature.mailbox.mime;

import jakarta.mail.MessagingException;
import jakarta.mail.internet.InternetHeaders;
import jakarta.mail.internet.MimeBodyPart;
import jakarta.mail.internet.MimeMultipart;
import jakarta.mail.internet.MimePartDataSource;
import jakarta.mail.internet.SharedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.commons.io.input.BoundedInputStream;

/** Reads the parts of one email with Angus Mail, and adds the limits that it lacks. */
final class MimeReader {

  private static final int MAX_PARTS = 500;

  /** For all headers together. A short header line takes far more memory than its bytes. */
  private static final int MAX_HEADER_BYTES = 512 << 10;

  /** RFC 2046 allows 70. Preparing the search for a boundary takes quadratic time. */
  private static final int MAX_BOUNDARY_LENGTH = 200;

  /** For all multipart bodies that declare no boundary. */
  private static final int MAX_UNDECLARED_BYTES = 32 << 10;

  private int partsLeft = MAX_PARTS;
  private long headerBytesLeft = MAX_HEADER_BYTES;
  private long undeclaredBytesLeft = MAX_UNDECLARED_BYTES;
  private boolean isComplete = true;

  /** Returns false if anything was malformed or beyond a limit. */
  boolean isComplete() {
    return isComplete;
  }

  InternetHeaders readHeaders(InputStream in) throws IOException, MessagingException {
    var bounded =
        BoundedInputStream.builder().setInputStream(in).setMaxCount(headerBytesLeft).get();
    var headers = new InternetHeaders(bounded, true);
    headerBytesLeft = bounded.getRemaining();
    // A line without a colon is probably text that lacks its blank line.
    isComplete &=
        headerBytesLeft > 0
            && Collections.list(headers.getAllHeaderLines()).stream()
                .allMatch(line -> line.contains(":"));
    return headers;
  }

  /**
   * @param in a {@link SharedInputStream}, in which the body stays
   */
  MimePart read(InputStream in) throws IOException, MessagingException {
    InternetHeaders headers = readHeaders(in);
    var shared = (SharedInputStream) in;
    return new MimePart(headers, shared.newStream(shared.getPosition(), -1));
  }

  /** Returns the parts of a multipart body, as far as they can be read. */
  List<MimePart> split(MimePart parent) {
    List<MimePart> found = new ArrayList<>();
    try {
      var multipart =
          new MimeMultipart(new MimePartDataSource(parent)) {
            @Override
            protected MimeBodyPart createMimeBodyPart(InputStream in) throws MessagingException {
              found.add(readWithinLimit(in));
              return found.getLast();
            }
          };
      if (!maySplit(parent) || !multipart.isComplete()) {
        isComplete = false;
      }
    } catch (MessagingException e) {
      isComplete = false;
    }
    return found;
  }

  /** Without the parameter, Angus Mail takes the boundary from the body, at any length. */
  private boolean maySplit(MimePart multipart) throws MessagingException {
    String boundary = multipart.parameter("boundary");
    if (boundary.isEmpty()) {
      undeclaredBytesLeft -= Math.max(0, multipart.getSize());
      return undeclaredBytesLeft >= 0;
    }
    return boundary.length() <= MAX_BOUNDARY_LENGTH;
  }

  private MimePart readWithinLimit(InputStream in) throws MessagingException {
    if (partsLeft-- <= 0 || headerBytesLeft == 0) {
      throw new MessagingException("too many parts");
    }
    try {
      return read(in);
    } catch (IOException e) {
      throw new MessagingException("cannot read a part", e);
    }
  }
}
