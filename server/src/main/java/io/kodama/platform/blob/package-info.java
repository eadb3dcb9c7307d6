/**
 * Ports for file content: {@link io.kodama.files.FileVault} for stored files, and {@link
 * io.kodama.files.UploadParts} for unfinished uploads. File metadata and access rules are in {@link
 * io.kodama.store.FileStore}.
 */
@NullMarked
package io.kodama.platform.blob;

import org.jspecify.annotations.NullMarked;
