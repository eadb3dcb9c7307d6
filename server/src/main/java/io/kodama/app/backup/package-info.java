/** Backup and restore of an embedded server. */
@NullMarked
package io.kodama.app.backup;

import org.jspecify.annotations.NullMarked;
