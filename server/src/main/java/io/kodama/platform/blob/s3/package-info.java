/**
 * Stores files in an S3-compatible store, keyed by id. A thumbnail's key has its width as a suffix.
 */
@NullMarked
package io.kodama.platform.blob.s3;

import org.jspecify.annotations.NullMarked;
