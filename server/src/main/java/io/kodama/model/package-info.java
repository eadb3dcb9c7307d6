/**
 * The core value types: ids, rooms, drafts and messages. They are immutable and depend on no other
 * package of the server.
 */
@NullMarked
package io.kodama.model;

import org.jspecify.annotations.NullMarked;
