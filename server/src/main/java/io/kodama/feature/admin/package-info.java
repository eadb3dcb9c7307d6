/** The administration API: users, provisioning, server settings, the audit log and monitoring. */
@NullMarked
package io.kodama.feature.admin;

import org.jspecify.annotations.NullMarked;
