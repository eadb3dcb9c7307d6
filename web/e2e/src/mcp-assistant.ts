import { execFile } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import {
  type OAuthClientProvider,
  UnauthorizedError,
} from "@modelcontextprotocol/sdk/client/auth.js";
import { Client } from "@modelcontextprotocol/sdk/client/index.js";
import { StreamableHTTPClientTransport } from "@modelcontextprotocol/sdk/client/streamableHttp.js";
import type {
  OAuthClientInformationMixed,
  OAuthClientMetadata,
  OAuthTokens,
} from "@modelcontextprotocol/sdk/shared/auth.js";
import type { FetchLike, Transport } from "@modelcontextprotocol/sdk/shared/transport.js";
import { java } from "./server.js";
import { expect, onTestFinished } from "./test.js";

/** Starts an assistant's HTTPS site, with a client ID metadata document at `/client.json`. */
export async function startAssistantSite() {
  const folder = await mkdtemp(join(tmpdir(), "kodama-assistant-"));
  const keyStore = join(folder, "site.p12");
  const passphrase = "test-only";
  await promisify(execFile)(java().replace(/java$/, "keytool"), [
    ...["-genkeypair", "-keyalg", "EC", "-dname", "CN=assistant", "-ext", "san=ip:127.0.0.1"],
    ...["-keystore", keyStore, "-storepass", passphrase],
  ]);
  const server = createServer({ pfx: await readFile(keyStore), passphrase }).listen(0, "127.0.0.1");
  await once(server, "listening");
  const url = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const document = {
    client_id: `${url}/client.json`,
    client_name: "Published Desk",
    redirect_uris: ["https://127.0.0.1/callback"],
  };
  const requested: string[] = [];
  server.on("request", ({ url: path = "" }, response) => {
    requested.push(path);
    response.writeHead(200, { "Cache-Control": "max-age=3600", Connection: "close" });
    response.end(path === "/client.json" ? JSON.stringify(document) : "<!doctype html><p>Desk</p>");
  });
  return {
    url,
    requested,
    /** Makes a JVM trust the site. */
    javaOptions: `-Djavax.net.ssl.trustStore=${keyStore} -Djavax.net.ssl.trustStorePassword=${passphrase}`,
    async close() {
      server.close().closeAllConnections();
      await rm(folder, { recursive: true });
    },
  };
}

interface AssistantOptions {
  readonly metadata?: Partial<OAuthClientMetadata>;
  readonly clientMetadataUrl?: string;
  readonly fetch?: FetchLike;
}

/** Connects the official SDK's client without a token, up to where it opens a browser. */
export async function requestAccess(
  serverUrl: string,
  redirectUrl: string,
  { metadata, clientMetadataUrl, fetch = globalThis.fetch }: AssistantOptions = {},
) {
  const saved: {
    client?: OAuthClientInformationMixed;
    tokens?: OAuthTokens | undefined;
    verifier: string;
    url: string;
  } = { verifier: "", url: "" };
  const save = (change: Partial<typeof saved>) => void Object.assign(saved, change);
  const authProvider: OAuthClientProvider = {
    redirectUrl,
    ...(clientMetadataUrl && { clientMetadataUrl }),
    clientMetadata: { client_name: "Desk", redirect_uris: [redirectUrl], ...metadata },
    clientInformation: () => saved.client,
    saveClientInformation: (client) => save({ client }),
    tokens: () => saved.tokens,
    saveTokens: (tokens) => save({ tokens }),
    invalidateCredentials: () => save({ tokens: undefined }),
    codeVerifier: () => saved.verifier,
    saveCodeVerifier: (verifier) => save({ verifier }),
    redirectToAuthorization: ({ href }) => save({ url: href }),
  };
  const newTransport = () =>
    new StreamableHTTPClientTransport(new URL(`${serverUrl}/api/v1/mcp`), { authProvider, fetch });
  const connect = async (transport: StreamableHTTPClientTransport) => {
    const client = new Client({ name: "desk", version: "1" });
    onTestFinished(() => client.close());
    await client.connect(transport as Transport);
    return client;
  };
  const first = newTransport();
  await expect(connect(first)).rejects.toThrow(UnauthorizedError);
  return {
    saved,
    /** Exchanges the code in the query of the redirect, and connects. */
    async finish(query: URLSearchParams): Promise<Client> {
      await first.finishAuth(query.get("code") ?? "");
      return connect(newTransport());
    },
  };
}
