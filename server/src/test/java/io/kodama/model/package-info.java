@NullMarked
package io.kodama.model;

import org.jspecify.annotations.NullMarked;
