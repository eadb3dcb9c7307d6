/** Version gating: the oldest release in the cluster, and the features that wait for it. */
@NullMarked
package io.kodama.platform.version;

import org.jspecify.annotations.NullMarked;
