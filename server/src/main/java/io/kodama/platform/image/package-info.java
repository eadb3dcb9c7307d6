/** What people send as a picture, made into small ones that are safe to show. */
@NullMarked
package io.kodama.platform.image;

import org.jspecify.annotations.NullMarked;
