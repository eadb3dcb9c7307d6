@NullMarked
package io.kodama.core.gateway.call;

import org.jspecify.annotations.NullMarked;
