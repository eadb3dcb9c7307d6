@NullMarked
package io.kodama.core.gateway.socket;

import org.jspecify.annotations.NullMarked;
