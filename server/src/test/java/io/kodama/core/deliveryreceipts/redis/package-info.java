@NullMarked
package io.kodama.core.deliveryreceipts.redis;

import org.jspecify.annotations.NullMarked;
