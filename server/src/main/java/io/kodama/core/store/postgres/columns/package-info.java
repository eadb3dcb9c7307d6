/** Converts messages and attachments to and from PostgreSQL columns. */
@NullMarked
package io.kodama.core.store.postgres.columns;

import org.jspecify.annotations.NullMarked;
