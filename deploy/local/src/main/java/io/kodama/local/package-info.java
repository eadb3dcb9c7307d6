/**
 * Runs a real Kodama cluster on one machine from system packages, without containers. Each
 * component is a separate process with its own directory, ports and names, isolated from other
 * instances. Used by {@code ./kodama cluster} and by tests that need a service they can kill.
 *
 * <p>A {@link io.kodama.local.ClusterComponent} is one process group, and {@link
 * io.kodama.local.LocalCluster} combines them. Calls block. Objects are not thread-safe unless
 * documented.
 */
@NullMarked
package io.kodama.local;

import org.jspecify.annotations.NullMarked;
