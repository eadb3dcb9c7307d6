package io.kodama.core.audit;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What an endpoint, a Slack method or a command writes to the audit log. */
public sealed interface AuditDeclaration permits AuditDeclaration.Actions, Exemption {

  /** Returns every action that the operation can record. */
  Set<AuditAction> actions();

  /** An audited operation. */
  record Actions(Set<AuditAction> actions) implements AuditDeclaration {
    public Actions {
      if (actions.isEmpty()) {
        throw new IllegalArgumentException("declare at least one action, or an exemption");
      }
    }
  }

  static AuditDeclaration of(AuditAction... actions) {
    return new Actions(Set.of(actions));
  }

  /** Returns the declaration, and fails if the operation has none. */
  static AuditDeclaration require(@Nullable AuditDeclaration declaration, String operation) {
    if (declaration == null) {
      throw new IllegalStateException(
          operation
              + " must declare its audit actions with audited(…), or an exemption with notAudited(…)");
    }
    return declaration;
  }
}
