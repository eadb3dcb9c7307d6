/** Messages that the server sends at a later time. */
@NullMarked
package io.kodama.feature.scheduled;

import org.jspecify.annotations.NullMarked;
