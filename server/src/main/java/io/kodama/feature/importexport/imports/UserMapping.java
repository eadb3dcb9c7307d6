package io.kodama.feature.importexport.imports;

import io.kodama.core.store.Actor;
import java.util.Map;

/**
 * An administrator's decisions about which users of an export already have an account.
 *
 * @param accounts a username or {@link #NEW_ACCOUNT}, by source ID
 * @param by the administrator, for the audit log
 */
public record UserMapping(Map<String, String> accounts, Actor by) {

  /** The user gets a new account, unless an account has the user's email address. */
  public static final String NEW_ACCOUNT = "";
}
