package io.kodama.feature.importexport.imports;

import io.kodama.model.CodePoints;
import java.util.regex.Pattern;

/** Prepares text from an export for a report, an error message or the audit log. */
final class ReportText {

  /** In code points. */
  private static final int MAX_LINE_LENGTH = 1_000;

  /** The query and the user information of a URL can hold a token. */
  private static final Pattern URL =
      Pattern.compile("(https?://)(?:[^\\s/?#@]*+@)?+([^\\s?#]*+)(?:[?#][^\\s)]*+)?+");

  private ReportText() {}

  /** Returns text from the export as one short line without secrets or control characters. */
  static String printable(String text) {
    String line = CodePoints.truncate(text, MAX_LINE_LENGTH).replaceAll("[\\p{Cc}\\p{Cs}]", " ");
    return URL.matcher(line).replaceAll("$1$2");
  }
}
