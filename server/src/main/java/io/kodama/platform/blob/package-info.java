/**
 * Ports for file content: {@link io.kodama.platform.blob.BlobStore} for stored files, and {@link
 * io.kodama.platform.blob.UploadPartStore} for unfinished uploads. File metadata and access rules
 * are in {@code FileStore}.
 */
@NullMarked
package io.kodama.platform.blob;

import org.jspecify.annotations.NullMarked;
