@NullMarked
package io.kodama.core.balance.memory;

import org.jspecify.annotations.NullMarked;
