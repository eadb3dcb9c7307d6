/**
 * Messages that a bot writes piece by piece. A stream commits a placeholder at its start and the
 * final text at its end. In between, pieces go to a buffer and to readers as live events.
 */
@NullMarked
package io.kodama.feature.streams;

import org.jspecify.annotations.NullMarked;
