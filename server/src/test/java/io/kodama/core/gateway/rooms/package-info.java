@NullMarked
package io.kodama.core.gateway.rooms;

import org.jspecify.annotations.NullMarked;
