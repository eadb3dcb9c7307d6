/**
 * Shared notes: messages that all members edit. {@code core.store.NoteRules} decides their changes,
 * and this package keeps their versions.
 */
@NullMarked
package io.kodama.feature.notes;

import org.jspecify.annotations.NullMarked;
