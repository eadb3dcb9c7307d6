import { generateKeyPairSync, sign } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";

/** Starts an OpenID Connect provider that signs in every visitor as the chosen user. */
export async function startIdentityProvider(firstUsername: string) {
  let username = firstUsername;
  const { publicKey, privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const issuer = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const documents: Record<string, object> = {
    "/.well-known/openid-configuration": {
      issuer,
      authorization_endpoint: `${issuer}/authorize`,
      token_endpoint: `${issuer}/token`,
      jwks_uri: `${issuer}/keys`,
      response_types_supported: ["code"],
      subject_types_supported: ["public"],
      id_token_signing_alg_values_supported: ["ES256"],
    },
    "/keys": { keys: [publicKey.export({ format: "jwk" })] },
  };
  const idToken = (query: URLSearchParams) => {
    const iat = Math.floor(Date.now() / 1000);
    const claims = {
      iss: issuer,
      sub: username,
      preferred_username: username,
      aud: query.get("client_id"),
      nonce: query.get("nonce"),
      iat,
      exp: iat + 600,
    };
    const signed = [{ alg: "ES256" }, claims]
      .map((part) => Buffer.from(JSON.stringify(part)).toString("base64url"))
      .join(".");
    const signature = sign("sha256", Buffer.from(signed), {
      key: privateKey,
      dsaEncoding: "ieee-p1363",
    });
    return `${signed}.${signature.toString("base64url")}`;
  };
  server.on("request", (request, response) => {
    const { pathname, searchParams: query } = new URL(request.url ?? "", issuer);
    response.setHeader("Connection", "close");
    if (pathname === "/authorize") {
      documents["/token"] = {
        token_type: "Bearer",
        access_token: "unused",
        id_token: idToken(query),
      };
      const result = new URLSearchParams({ code: "code", state: query.get("state") ?? "" });
      response.writeHead(302, { Location: `${query.get("redirect_uri")}?${result}` }).end();
    } else {
      response
        .setHeader("Content-Type", "application/json")
        .end(JSON.stringify(documents[pathname]));
    }
  });
  const signInAs = (other: string) => {
    username = other;
  };
  return { issuer, signInAs, close: () => server.close() };
}
