/** Settings that administrators change while the server runs. */
@NullMarked
package io.kodama.core.settings;

import org.jspecify.annotations.NullMarked;
