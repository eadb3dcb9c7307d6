package io.kodama.platform.db;

/** Thrown if the schema needs a migration that the database user is not permitted to run. */
public final class OutdatedSchemaException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public OutdatedSchemaException(String user) {
    super(
        "the database's schema is not up to date, and the user "
            + user
            + " may not change it: run `kodama migrate` as the user that owns it");
  }
}
