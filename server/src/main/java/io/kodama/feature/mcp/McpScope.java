package io.kodama.feature.mcp;

import com.fasterxml.jackson.annotation.JsonValue;
import com.nimbusds.oauth2.sdk.Scope;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The tools that an MCP client may call. */
enum McpScope {
  READ,
  /** Includes {@link #READ}. */
  WRITE;

  /** Returns the widest scope in a request. Others, such as {@code offline_access}, are ignored. */
  static Optional<McpScope> widestIn(@Nullable Scope requested) {
    return Stream.of(WRITE, READ)
        .filter(scope -> requested != null && requested.contains(scope.wireName()))
        .findFirst();
  }

  static Optional<McpScope> parse(String name) {
    return Stream.of(values()).filter(scope -> scope.wireName().equals(name)).findAny();
  }

  boolean includes(McpScope other) {
    return this == WRITE || other == READ;
  }

  boolean allows(McpTool tool) {
    return this == WRITE || tool.readOnly();
  }

  @JsonValue
  String wireName() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns this scope and those that it includes. */
  Scope toOAuth() {
    return this == WRITE ? new Scope(READ.wireName(), wireName()) : new Scope(wireName());
  }
}
