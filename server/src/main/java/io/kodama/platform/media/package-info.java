/**
 * What the bytes of a file are, whoever sent them and whatever they were said to be, and what they
 * tell that nobody meant to: where a picture was taken.
 */
@NullMarked
package io.kodama.platform.media;

import org.jspecify.annotations.NullMarked;
