// Runs the scenarios of the official MCP conformance suite that apply to a server with only tools.
// Usage: TOKEN=… node scripts/mcp-conformance.mjs http://localhost:8080/api/v1/mcp
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer, request } from "node:http";

const SUITE = "@modelcontextprotocol/conformance@0.2.0-alpha.11";
const COMMON = ["tools-list", "dns-rebinding-protection"];
const SCENARIOS = {
  "2025-11-25": [...COMMON, "server-initialize", "ping"],
  "2026-07-28": [...COMMON, "server-stateless", "http-header-validation", "caching", "server-sse-multiple-streams"],
};
const EXPECTED = ["--expected-failures", `${import.meta.dirname}/mcp-conformance.yaml`];

const endpoint = new URL(process.argv[2]);

// The suite cannot send a token, so a proxy adds it.
const proxy = createServer((incoming, outgoing) => {
  const headers = [...incoming.rawHeaders, "Authorization", `Bearer ${process.env.TOKEN}`];
  incoming.pipe(
    request(endpoint, { method: incoming.method, headers }, (response) =>
      response.pipe(outgoing.writeHead(response.statusCode, response.headers)),
    ),
  );
});
await once(proxy.listen(0, "127.0.0.1"), "listening");
const url = `http://127.0.0.1:${proxy.address().port}${endpoint.pathname}`;

for (const [version, scenarios] of Object.entries(SCENARIOS)) {
  for (const scenario of scenarios) {
    const options = ["--url", url, "--spec-version", version, "--scenario", scenario, ...EXPECTED];
    const [status] = await once(spawn("npx", ["--yes", SUITE, "server", ...options], { stdio: "inherit" }), "exit");
    process.exitCode ||= status ?? 1;
  }
}
proxy.close();
