package io.kodama.platform.db;

/** The schema has to be brought up to date first, and this user may not do it. */
public final class OutdatedSchemaException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public OutdatedSchemaException(String user) {
    super(
        "the database's schema is not up to date, and the user "
            + user
            + " may not change it: run `kodama migrate` as the user that owns it");
  }
}
