package io.kodama.bench.sweep;

import java.util.Arrays;

/** A way to use the server. */
enum Interface {
  HTTP("GET|HEAD|POST|PUT|PATCH|DELETE", "HTTP"),
  WEBSOCKET("ws", "WebSocket"),
  SLACK("slack", "Slack API"),
  MCP("mcp", "MCP"),
  JAVA("java", "Java client"),
  TYPESCRIPT("ts", "TypeScript client"),
  CLI("cli", "CLI"),
  WEB_APP("web", "web app");

  private final String verbs;
  private final String label;

  Interface(String verbs, String label) {
    this.verbs = verbs;
    this.label = label;
  }

  static Interface ofVerb(String verb) {
    return Arrays.stream(values())
        .filter(each -> verb.matches(each.verbs))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("Unknown verb " + verb));
  }

  String label() {
    return label;
  }
}
