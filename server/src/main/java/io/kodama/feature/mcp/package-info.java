/** The Model Context Protocol (MCP) endpoint for AI assistants, its tools, tokens and OAuth. */
@NullMarked
package io.kodama.feature.mcp;

import org.jspecify.annotations.NullMarked;
