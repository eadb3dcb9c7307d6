/** Daily statistics of active users, messages and storage. */
@NullMarked
package io.kodama.feature.usage;

import org.jspecify.annotations.NullMarked;
