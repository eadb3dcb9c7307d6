@NullMarked
package io.kodama.core.api;

import org.jspecify.annotations.NullMarked;
