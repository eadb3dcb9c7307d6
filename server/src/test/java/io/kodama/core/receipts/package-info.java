@NullMarked
package io.kodama.core.receipts;

import org.jspecify.annotations.NullMarked;
