/**
 * Files in a store that speaks S3, each under its id; a smaller picture has its width behind that.
 */
@NullMarked
package io.kodama.platform.blob.s3;

import org.jspecify.annotations.NullMarked;
