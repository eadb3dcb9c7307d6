package io.kodama.feature.mailbox;

import io.kodama.core.audit.AuditAction;

/** The audit actions of this feature. Deleting an address is audited as deleting its webhook. */
enum MailboxAction implements AuditAction {
  EMAIL_ADDRESS_ADDED,
  EMAIL_ALIAS_CHANGED
}
