package io.kodama.feature.compliance;

import io.kodama.core.audit.AuditAction;

/** The audited actions of legal holds and personal archives. */
enum ComplianceAction implements AuditAction {
  HOLD_MADE,
  HOLD_RELEASED,
  HOLD_EXPORTED,
  DATA_EXPORTED
}
