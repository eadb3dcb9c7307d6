package io.kodama.feature.models;

import io.kodama.core.audit.AuditAction;

/** The audit actions of this feature. */
enum ModelAction implements AuditAction {
  ROOM_MODEL_CHANGED
}
