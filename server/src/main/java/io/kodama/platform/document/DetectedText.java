package io.kodama.platform.document;

import java.util.Arrays;
import java.util.List;
import org.apache.commons.io.function.Uncheck;
import org.apache.tika.detect.BOMDetector;
import org.apache.tika.detect.CompositeEncodingDetector;
import org.apache.tika.detect.EncodingDetector;
import org.apache.tika.io.TikaInputStream;
import org.apache.tika.metadata.HttpHeaders;
import org.apache.tika.metadata.Metadata;
import org.apache.tika.ml.chardetect.MojibusterEncodingDetector;
import org.apache.tika.parser.ParseContext;
import org.apache.tika.parser.html.charsetdetector.StandardHtmlEncodingDetector;

/**
 * Decodes text in the encoding that Tika detects. The result can be wrong, so it is only for search
 * and previews; imports use {@code StrictText}. Thread-safe.
 */
public final class DetectedText {

  private static final MojibusterEncodingDetector STATISTICAL =
      Uncheck.get(MojibusterEncodingDetector::new);
  private static final int BLOCK_BYTES = 1024;

  private DetectedText() {}

  static String ofPlainText(byte[] bytes) {
    return decode(bytes, new Metadata(), (_, _, _) -> List.of());
  }

  /** Decodes a page as a browser does: its Content-Type header and its meta tags take priority. */
  public static String ofHtml(byte[] bytes, String contentType) {
    Metadata header = new Metadata();
    header.set(HttpHeaders.CONTENT_TYPE, contentType);
    return decode(bytes, header, new StandardHtmlEncodingDetector());
  }

  private static String decode(byte[] bytes, Metadata header, EncodingDetector declared) {
    EncodingDetector detector =
        new CompositeEncodingDetector(
            List.of(new BOMDetector(), declared, (_, _, _) -> STATISTICAL.detect(sample(bytes))));
    TikaInputStream in = TikaInputStream.get(bytes); // in memory
    var results = Uncheck.get(() -> detector.detect(in, header, new ParseContext()));
    return new String(bytes, results.getFirst().getDecodeAs());
  }

  /**
   * Returns two blocks from the first one that is not plain ASCII. The model gives up on a longer
   * sample of repetitive text, such as a table.
   */
  private static byte[] sample(byte[] bytes) {
    int first = 0;
    while (first < bytes.length && bytes[first] >= 0) {
      first++;
    }
    if (first == bytes.length) {
      return bytes; // ISO-2022-JP can start anywhere
    }
    int from = first - first % BLOCK_BYTES;
    return Arrays.copyOfRange(bytes, from, Math.min(bytes.length, from + 2 * BLOCK_BYTES));
  }
}
