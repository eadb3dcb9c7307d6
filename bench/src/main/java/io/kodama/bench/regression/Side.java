package io.kodama.bench.regression;

import java.util.List;

/** One of the two servers in a comparison. */
enum Side {
  BASELINE("baseline"),
  WORKING_TREE("working-tree");

  private final String label;

  Side(String label) {
    this.label = label;
  }

  /** Returns the name used in progress lines and directory names. */
  String label() {
    return label;
  }

  /**
   * Returns the order of the two runs in a round, counted from 1. Two consecutive rounds form the
   * sequence ABBA, which cancels a linear drift in the machine's speed.
   */
  static List<Side> order(int round) {
    return round % 2 == 1 ? List.of(BASELINE, WORKING_TREE) : List.of(WORKING_TREE, BASELINE);
  }
}
