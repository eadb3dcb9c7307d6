@NullMarked
package io.kodama.core.gateway.userstate;

import org.jspecify.annotations.NullMarked;
