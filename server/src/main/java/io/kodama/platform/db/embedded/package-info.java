/** The PostgreSQL server that an embedded installation starts, copies and upgrades. */
@NullMarked
package io.kodama.platform.db.embedded;

import org.jspecify.annotations.NullMarked;
