package io.kodama.feature.mcp;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.modelcontextprotocol.common.McpTransportContext;
import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.json.jackson2.JacksonMcpJsonMapper;
import io.modelcontextprotocol.json.schema.JsonSchemaValidator;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The single endpoint for all MCP clients. Since the July 2026 revision, each request is
 * self-contained. Clients of earlier revisions send an initialization request first, of which no
 * state is kept. Each request receives an immediate JSON response. Thread-safe; blocks.
 */
public final class Door {

  static final String CALLER = "caller";

  /** The first protocol revision with stateless requests. */
  static final String ALONE = "2026-07-28";

  static final String VERSION = "MCP-Protocol-Version";

  private static final String DISCOVERY = "server/discover";

  /** Accepts any arguments. The code that the tools call validates them. */
  static final JsonSchemaValidator ANYTHING =
      (schema, content) -> JsonSchemaValidator.ValidationResponse.asValid("");

  private final McpJsonMapper json = new JacksonMcpJsonMapper(new JsonMapper());
  private final Standalone standalone;
  private final Introduced introduced;

  /**
   * @param version the version of this server
   */
  public Door(String version, String instructions, List<Tool> tools) {
    standalone = new Standalone(json, version, instructions, tools);
    introduced = new Introduced(json, version, instructions, tools);
  }

  /**
   * @param body null if the response has no body
   */
  public record Reply(int status, @Nullable String body) {

    static final Reply TAKEN = new Reply(202, null);
  }

  /**
   * @param caller passed to the tools
   */
  public Reply answer(Object caller, String body, UnaryOperator<@Nullable String> headers) {
    Envelope envelope = Envelope.parse(body);
    Optional<Reply> refusal = envelope.refusal();
    if (refusal.isPresent()) {
      return refusal.get();
    }
    McpTransportContext context = McpTransportContext.create(Map.of(CALLER, caller));
    String version = headers.apply(VERSION);
    boolean isAlone =
        version == null ? envelope.method().equals(DISCOVERY) : version.compareTo(ALONE) >= 0;
    try {
      return isAlone ? standalone.answer(context, body, headers) : introduced.answer(context, body);
    } catch (IOException | IllegalArgumentException e) {
      return envelope.error(Envelope.INVALID_REQUEST, "The body is not a valid MCP message.");
    }
  }
}
