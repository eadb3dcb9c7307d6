package io.kodama.platform.slack;

/** A place that shows blocks. */
public enum Surface {
  MESSAGE(50, ""),
  MODAL(100, "/view"),
  HOME(100, "/view");

  final int maxBlocks;

  /** The JSON pointer of the object that has the blocks, within the arguments of a call. */
  final String pointer;

  Surface(int maxBlocks, String pointer) {
    this.maxBlocks = maxBlocks;
    this.pointer = pointer;
  }
}
