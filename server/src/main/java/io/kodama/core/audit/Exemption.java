package io.kodama.core.audit;

import java.util.Set;

/** The reasons why an operation writes no audit log entry. */
public enum Exemption implements AuditDeclaration {
  /** It changes nothing and exports nothing. */
  READ_ONLY,
  /** It is part of a conversation, which the room's own history records. */
  CONVERSATION,
  /** It changes only the caller's own profile, preferences or read state. */
  PERSONAL,
  /** It prepares or continues a sign-in or a grant, which has its own entry. */
  AUTHENTICATION_STEP,
  /** It forwards to operations that have their own declarations. */
  DISPATCHER,
  /** It operates the server, and changes neither content nor access. */
  MAINTENANCE,
  /** It changes a local file and has no database to write to. */
  NO_DATABASE;

  @Override
  public Set<AuditAction> actions() {
    return Set.of();
  }
}
