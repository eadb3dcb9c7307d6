/**
 * Around the API: how assistants speak, the Model Context Protocol. What they may do comes from
 * elsewhere.
 */
@NullMarked
package io.kodama.feature.mcp;

import org.jspecify.annotations.NullMarked;
