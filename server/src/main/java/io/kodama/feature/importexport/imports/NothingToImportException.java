package io.kodama.feature.importexport.imports;

import java.io.IOException;

/** A file has no record that can be imported. Nothing was stored. */
public final class NothingToImportException extends IOException {

  NothingToImportException(String message) {
    super(message);
  }
}
