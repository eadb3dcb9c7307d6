package io.kodama.platform.fileworker;

import java.io.IOException;

/** A file needs more memory than a worker process has, so a retry would fail too. */
public final class WorkerMemoryException extends IOException {
  private static final long serialVersionUID = 1L;

  WorkerMemoryException() {
    super("the file worker ran out of memory");
  }
}
