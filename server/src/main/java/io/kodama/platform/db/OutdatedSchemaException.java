package io.kodama.platform.db;

/** Thrown if the schema needs a migration that the database user is not permitted to run. */
public final class OutdatedSchemaException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public OutdatedSchemaException(String user) {
    super(
        "The database schema is out of date, and the user "
            + user
            + " has no permission to change it. Run `kodama migrate` as the schema owner.");
  }
}
