@NullMarked
package io.kodama.core.gateway.connection;

import org.jspecify.annotations.NullMarked;
