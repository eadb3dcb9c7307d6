package io.kodama.platform.jobs;

/** Ends a run because an item must wait for its last attempt. It is not a failure of the job. */
final class PostponedException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  PostponedException() {
    super("an item waits for its last attempt", null, false, false);
  }
}
