@NullMarked
package io.kodama.gateway.socket;

import org.jspecify.annotations.NullMarked;
