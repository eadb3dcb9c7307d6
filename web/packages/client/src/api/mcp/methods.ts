import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import type { AddedAssistant, Assistant } from "./types.js";

/** The `KodamaApi` methods for MCP (Model Context Protocol) clients. */
export abstract class McpMethods extends ApiBase {
  /** Programs that ask in the caller's name. */
  assistants(options?: CallOptions): Promise<readonly Assistant[]> {
    return this.http.list("/auth/assistants", "assistants", options);
  }

  addAssistant(name: string, options?: CallOptions): Promise<AddedAssistant> {
    return this.http.post("/auth/assistants", { name }, options);
  }

  removeAssistant(assistantId: string, options?: CallOptions): Promise<void> {
    const path = `/auth/assistants/${encodeURIComponent(assistantId)}`;
    return this.http.delete(path, options);
  }
}
