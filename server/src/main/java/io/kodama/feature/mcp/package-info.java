/**
 * The Model Context Protocol (MCP) layer of the API. The tools themselves are defined elsewhere.
 */
@NullMarked
package io.kodama.feature.mcp;

import org.jspecify.annotations.NullMarked;
