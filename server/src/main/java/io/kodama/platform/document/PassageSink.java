package io.kodama.platform.document;

/** Receives the passages of a document as soon as each is complete. */
@FunctionalInterface
public interface PassageSink {

  /** See {@link DocumentText#add}. */
  void add(int page, String passage);
}
