package io.kodama.core.audit;

import java.util.List;
import java.util.Locale;

/**
 * An audited action: a constant of {@link Action}, or of a feature's enum that its {@code
 * auditActions} returns. {@code AuditReferenceTest} checks that the manual and the web app know
 * each.
 */
public interface AuditAction {

  /** The log stores the name, so never rename a constant. */
  String name();

  /** Returns the name in the API and in the database. */
  default String id() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Starts an event with this action. The target is an ID or a name, or empty for the server. */
  default AuditEvent on(Object target) {
    return new AuditEvent(this, target.toString(), null, List.of(), List.of());
  }
}
