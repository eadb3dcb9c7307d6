/**
 * Loads the API specifications and examples so that tests can compare them with the server's
 * behavior.
 */
@NullMarked
package io.kodama.docs;

import org.jspecify.annotations.NullMarked;
