package io.kodama.feature.importexport.imports;

import io.kodama.feature.attachments.Transcript;
import org.jspecify.annotations.Nullable;

/**
 * A file of the source system.
 *
 * @param path the path in the export; null if the file is not included
 * @param url the original URL; null if unknown
 * @param transcript only a Kodama export has one
 */
public record SourceFile(
    String name, @Nullable String path, @Nullable String url, @Nullable Transcript transcript) {

  public SourceFile(String name, @Nullable String path, @Nullable String url) {
    this(name, path, url, null);
  }

  /** Returns the reason for skipping this file when it is unavailable. */
  SkipReason skipReason() {
    return url == null ? SkipReason.FILE_GONE : SkipReason.FILE_ELSEWHERE;
  }

  /** Returns the name with the URL, but without the query, which can hold a download token. */
  String describe(String label) {
    return url == null ? label : label + " (" + url.split("[?#]", 2)[0] + ")";
  }
}
