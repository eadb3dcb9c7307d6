@NullMarked
package io.kodama.mcp;

import org.jspecify.annotations.NullMarked;
