package io.kodama.platform.db;

/** Thrown if a newer release has migrated the database, so that this release must not use it. */
public final class NewerSchemaException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public NewerSchemaException(String version) {
    super(
        "The database has schema version "
            + version
            + ", which is newer than this release supports. Run a newer version of Kodama.");
  }
}
