/** Converts uploaded images into thumbnails, avatars and custom emoji that are safe to display. */
@NullMarked
package io.kodama.platform.image;

import org.jspecify.annotations.NullMarked;
