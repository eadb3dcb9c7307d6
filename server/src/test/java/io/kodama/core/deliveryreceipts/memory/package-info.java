@NullMarked
package io.kodama.core.deliveryreceipts.memory;

import org.jspecify.annotations.NullMarked;
