/**
 * The JDBC implementation of the message stores, for PostgreSQL 15 and later. The statements are in
 * files next to the classes, and each public call is one transaction. {@link
 * io.kodama.platform.db.embedded.EmbeddedPostgres} runs a bundled database for the embedded
 * composition. Calls block and must run on virtual threads.
 *
 * <p>Schema changes ({@code resources/db/migration}): two consecutive releases run side by side
 * during an upgrade, so a migration must keep the schema usable by the previous release. First
 * <em>expand</em>: add tables, columns that are nullable or have a default, and indexes (see
 * docs/contribute/migrations.md), and use them in ways that the previous release tolerates.
 * <em>Contract</em> (drop, rename or forbid nulls) only in the release after the last one that used
 * the old form. Never edit a released migration. A running server continues while a newer one
 * migrates, but a starting server rejects a schema that is newer than it knows.
 *
 * <p>Deleting a room removes the room, its members and its cursors immediately. Its messages are
 * then unreachable and are deleted in the background, a few thousand at a time, so that no call
 * exceeds {@code db.timeout} and no lock is held for long.
 */
@NullMarked
package io.kodama.core.store.postgres;

import org.jspecify.annotations.NullMarked;
