package io.kodama.platform.fileworker;

import io.kodama.platform.document.DocumentText;
import java.time.Duration;

/**
 * The result of reading a document.
 *
 * @param text the passages that arrived before the end
 * @param duration without the time that it waited for a process, and at most the timeout
 */
public record Extraction(DocumentText text, End end, Duration duration) {

  /** Why the extraction ended. */
  public enum End {
    /** The parser reached the end of the file, or the limit of the text. */
    COMPLETE,
    /** The rest of the file is damaged or encrypted. */
    UNREADABLE,
    OUT_OF_MEMORY,
    TIMED_OUT,
    CRASHED,
    /** Other files needed the processes for too long, which is not the fault of this one. */
    BUSY
  }
}
