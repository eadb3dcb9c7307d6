/** TCP proxies between nodes that can cut, blackhole or delay traffic. */
@NullMarked
package io.kodama.verify.net;

import org.jspecify.annotations.NullMarked;
