package io.kodama.feature.importexport.imports;

/** An export exceeds a documented limit. Thrown while it is read, before anything is stored. */
public final class ImportLimitException extends RuntimeException {

  /**
   * @param message names the record, the limit and what the administrator can do
   */
  public ImportLimitException(String message) {
    super(message);
  }
}
