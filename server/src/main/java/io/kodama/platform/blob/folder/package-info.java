/** Stores files in a folder that is local to one process or shared by a cluster. */
@NullMarked
package io.kodama.platform.blob.folder;

import org.jspecify.annotations.NullMarked;
