package io.kodama.core.user;

import java.util.EnumSet;
import java.util.Set;

/** One party's request to deactivate or reactivate an account. */
public record StatusChange(DeactivationSource party, boolean deactivate) {

  /** Returns the account's sources after the request. */
  public Set<DeactivationSource> applyTo(Set<DeactivationSource> before) {
    Set<DeactivationSource> after = EnumSet.of(party);
    after.addAll(before);
    if (!deactivate) {
      after.removeIf(party::overrides);
    }
    return after;
  }
}
