@NullMarked
package io.kodama.core.balance;

import org.jspecify.annotations.NullMarked;
