/**
 * The PostgreSQL connection pool, transactions, migrations, read replicas and named SQL statements.
 */
@NullMarked
package io.kodama.platform.db;

import org.jspecify.annotations.NullMarked;
