@NullMarked
package io.kodama.exports;

import org.jspecify.annotations.NullMarked;
