/** The Model Context Protocol (MCP) endpoint for AI assistants, its tools and its tokens. */
@NullMarked
package io.kodama.feature.mcp;

import org.jspecify.annotations.NullMarked;
