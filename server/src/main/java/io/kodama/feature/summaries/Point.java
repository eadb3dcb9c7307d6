package io.kodama.feature.summaries;

import java.util.List;

/**
 * One statement of a summary.
 *
 * @param kind one of {@link #KINDS}
 * @param text one line of plain text
 * @param seqs the cited messages, ascending; never empty
 */
record Point(String kind, String text, List<Long> seqs) {

  static final List<String> KINDS = List.of("point", "decision", "action");
}
