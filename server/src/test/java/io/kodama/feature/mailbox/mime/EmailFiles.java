package io.kodama.feature.mailbox.mime;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kodama.model.summary.SyntaxScanner;
import io.kodama.model.text.InvisibleMarkers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** Parses the emails that a test writes. */
abstract class EmailFiles {

  static final int LIMIT = 32 << 10;
  static final String HTML = "Content-Type: text/html; charset=utf-8\n";

  @TempDir Path directory;
  private @Nullable ReceivedEmail last;

  ReceivedEmail parse(byte[] source) throws IOException {
    closeLast();
    last = EmailParser.parse(Files.write(directory.resolve("email.eml"), source));
    return last;
  }

  @AfterEach
  void closeLast() throws IOException {
    if (last != null) {
      last.close();
    }
  }

  /** Sends the lines with CRLF, as a mail server does. */
  ReceivedEmail parse(String source) throws IOException {
    return parse(source.replace("\n", "\r\n").getBytes(UTF_8));
  }

  static String multipart(String subtype, String... parts) {
    return "Content-Type: multipart/%1$s; boundary=%1$s\n\n--%1$s\n%2$s\n--%1$s--\n"
        .formatted(subtype, String.join("\n--" + subtype + "\n", parts));
  }

  /** Returns the body's Markdown without invisible markers. */
  static String body(ReceivedEmail email) {
    return InvisibleMarkers.strip(email.markdown());
  }

  /** Returns the characters that a client displays. */
  static String shown(String markdown) {
    SyntaxScanner syntax = SyntaxScanner.of(markdown);
    return InvisibleMarkers.strip(
        IntStream.range(0, markdown.length())
            .map(syntax::shownAt)
            .filter(c -> c != SyntaxScanner.HIDDEN)
            .mapToObj(Character::toString)
            .collect(Collectors.joining()));
  }
}
