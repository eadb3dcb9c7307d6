package io.kodama.platform.http;

/** The kinds of integration that can be admitted from outside {@code network.allowed}. */
public enum IntegrationType {
  API_KEYS,
  SCIM,
  WEBHOOKS,
  BOTS,
  MCP
}
