package io.kodama.feature.importexport.exports;

/** Who an export is for, which decides what it contains besides the rooms. */
public enum ExportScope {
  /** A member of the rooms: only what the API shows that member. */
  MEMBER,
  /** An administrator: also the private fields of the users in these rooms. */
  ROOMS,
  /**
   * An administrator who migrates the whole server: also all other users, their personal state, and
   * the settings.
   */
  SERVER
}
