import { generateKeyPairSync, randomUUID } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import Provider from "oidc-provider";

/**
 * Starts oidc-provider, a certified OpenID Connect provider, for the provider ID `company`. It
 * accepts any name, and verifies the address `NAME@hinoki.example`. Its default pages are replaced,
 * because they load fonts from the internet.
 */
export async function startOidcProvider(kodamaUrl: string) {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const issuer = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const secret = randomUUID();
  const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
  const provider = new Provider(issuer, {
    clients: [
      {
        client_id: "kodama",
        client_secret: secret,
        redirect_uris: [`${kodamaUrl}/sign-in/company`],
        backchannel_logout_uri: `${kodamaUrl}/openid/company/backchannel-logout`,
        backchannel_logout_session_required: true,
      },
    ],
    jwks: { keys: [privateKey.export({ format: "jwk" })] },
    cookies: { keys: [randomUUID()] },
    claims: { email: ["email", "email_verified"], profile: ["preferred_username"] },
    ttl: { AccessToken: 600, Grant: 3600, IdToken: 600, Interaction: 600, Session: 3600 },
    // By default, a back-channel logout has 2.5 seconds and cannot reach a loopback address.
    fetch: (url, { method = "GET", headers = {}, body = null } = {}) =>
      fetch(url, { method, headers, body, signal: AbortSignal.timeout(60_000) }),
    features: {
      devInteractions: { enabled: false },
      backchannelLogout: { enabled: true },
      rpInitiatedLogout: {
        logoutSource(context, form) {
          context.body = `${form}<button form="op.logoutForm" name="logout" value="yes">Log out</button>`;
        },
        postLogoutSuccessSource(context) {
          context.body = "<p>Logged out</p>";
        },
      },
    },
    renderError(context, error) {
      context.body = error;
    },
    findAccount: (_, sub) => ({
      accountId: sub,
      claims: () => ({
        sub,
        preferred_username: sub,
        email: `${sub}@hinoki.example`,
        email_verified: true,
      }),
    }),
    async loadExistingGrant({ oidc }) {
      const grant = new oidc.provider.Grant({
        clientId: "kodama",
        accountId: oidc.session?.accountId,
      });
      grant.addOIDCScope("openid profile email");
      await grant.save();
      return grant;
    },
  });
  const handle = provider.callback();
  server.on("request", (request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? "", issuer);
    const accountId = searchParams.get("name");
    response.setHeader("Connection", "close");
    if (!pathname.startsWith("/interaction/")) {
      void handle(request, response);
    } else if (accountId === null) {
      response
        .setHeader("Content-Type", "text/html")
        .end('<form><input name="name" aria-label="Company login"></form>');
    } else {
      void provider.interactionFinished(request, response, { login: { accountId } });
    }
  });
  return { issuer, secret, close: () => server.close() };
}
