/**
 * Inspects untrusted files: detects the media type from the content, regardless of the declared
 * type, and removes GPS locations.
 */
@NullMarked
package io.kodama.platform.media;

import org.jspecify.annotations.NullMarked;
