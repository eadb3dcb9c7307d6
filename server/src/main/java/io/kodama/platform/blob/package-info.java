/**
 * The ports to where the bytes of files lie: {@link io.kodama.files.FileVault}, and {@link
 * io.kodama.files.UploadParts} for those that are still arriving. What files there are, and who may
 * have them, is in the store; see {@link io.kodama.store.postgres.FileStore}.
 */
@NullMarked
package io.kodama.platform.blob;

import org.jspecify.annotations.NullMarked;
