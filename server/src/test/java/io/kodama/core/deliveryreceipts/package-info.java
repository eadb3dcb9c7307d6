@NullMarked
package io.kodama.core.deliveryreceipts;

import org.jspecify.annotations.NullMarked;
