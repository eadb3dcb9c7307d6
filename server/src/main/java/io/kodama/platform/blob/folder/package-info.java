/** Files in a folder: of one process, or of a disk that all of a cluster share. */
@NullMarked
package io.kodama.platform.blob.folder;

import org.jspecify.annotations.NullMarked;
