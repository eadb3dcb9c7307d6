/** Health checks, and the notifications that administrators receive about their results. */
@NullMarked
package io.kodama.feature.health;

import org.jspecify.annotations.NullMarked;
