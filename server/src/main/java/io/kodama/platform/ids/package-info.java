/**
 * Time-sortable 64-bit ids that need no round trip ({@link io.kodama.platform.ids.IdGenerator}).
 * The node number is fixed in a single process and leased in a cluster. The adapter is in {@code
 * .redis}.
 */
@NullMarked
package io.kodama.platform.ids;

import org.jspecify.annotations.NullMarked;
