@NullMarked
package io.kodama.feature.mcp;

import org.jspecify.annotations.NullMarked;
