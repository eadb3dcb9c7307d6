/**
 * Reads the new messages of many rooms and threads, and marks them as read, in one request each.
 */
@NullMarked
package io.kodama.feature.inbox;

import org.jspecify.annotations.NullMarked;
