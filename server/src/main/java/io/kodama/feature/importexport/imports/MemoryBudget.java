package io.kodama.feature.importexport.imports;

import io.kodama.platform.capacity.HeapShare;
import io.kodama.platform.runtime.ParseCost;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the estimated memory for lists that an import keeps until it ends, so that an export
 * cannot exhaust the heap of a running server. Not thread-safe.
 */
public final class MemoryBudget {

  /** A string's header, and an entry in a collection. */
  private static final int OVERHEAD = 64;

  /** The copies of a character that exist while a record is parsed and converted, in bytes. */
  private static final int COST_PER_CHARACTER = 12;

  static final long MAX_BYTES = HeapShare.BULK_WORK.bytes();

  private final String subject;
  private final long limit;
  private long used;

  /**
   * Creates a budget of a quarter of the heap.
   *
   * @param subject what is kept, for the error message
   */
  public MemoryBudget(String subject) {
    this(subject, MAX_BYTES);
  }

  MemoryBudget(String subject, long limit) {
    this.subject = subject;
    this.limit = limit;
  }

  /** Accounts for strings that are kept. */
  public void charge(@Nullable String... texts) {
    for (String text : texts) {
      chargeBytes(OVERHEAD + (text == null ? 0 : text.length()));
    }
  }

  /** Accounts for a document that is about to be parsed as a whole. */
  public void chargeParsing(byte[] document) {
    for (byte next : document) {
      chargeBytes(parseCost(next));
    }
  }

  static long parseCost(char[] text, int from, int to) {
    long cost = 0;
    for (int at = from; at < to; at++) {
      cost += parseCost(text[at]);
    }
    return cost;
  }

  private static int parseCost(int character) {
    return COST_PER_CHARACTER + ParseCost.of(character);
  }

  void chargeBytes(long bytes) {
    used += bytes;
    if (used > limit) {
      throw new ImportLimitException(
          ("The export's %s need more than %,d MiB of memory. Split the export, or run the import"
                  + " command with a larger heap (-Xmx in KODAMA_JAVA_OPTS).")
              .formatted(subject, limit >> 20));
    }
  }
}
