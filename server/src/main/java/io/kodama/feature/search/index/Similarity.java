package io.kodama.feature.search.index;

/** How closely a word of a message resembles a word of a query, best first. */
public enum Similarity {
  SAME(1),
  /** Such as "invoice" for "invoices". */
  WORD_FORM(0.85f),
  /** Such as a longer derivation, or a part of a compound. */
  RELATED(0.6f),
  /** Only a short part is shared. It adds to a match, but never makes one. */
  WEAK(0.35f),
  /** One edit. Swapping two letters counts as one. */
  TYPO(0.8f),
  /** Two edits. */
  DISTANT_TYPO(0.5f);

  private final float factor;

  Similarity(float factor) {
    this.factor = factor;
  }

  /** Returns the share of the word's weight that a match gets. */
  public float factor() {
    return factor;
  }
}
