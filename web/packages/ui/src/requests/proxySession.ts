// Detects that an authenticating proxy in front of the server, such as oauth2-proxy, requires a new
// sign-in. This module is part of the early script, so it uses no library.

/** The statuses with which a proxy or captive portal asks for a sign-in. */
export const SIGN_IN_STATUSES = [401, 403, 407, 511];

const CHECK_TIMEOUT_MS = 10_000;
/** A failed request waits this long for the check, so that its error message names the cause. */
const MAX_DELAY_MS = 1_000;

const listeners = new Set<() => void>();
let isExpired = false;
let probe: (() => Promise<Response>) | undefined;
let checking: Promise<void> | undefined;

export function isProxySessionExpired(): boolean {
  return isExpired;
}

export function onProxySessionChange(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** Returns a `fetch` that checks the proxy's session after each request that a proxy may have stopped. */
export function watchProxySession(server: string, send: typeof fetch): typeof fetch {
  probe = () =>
    send(`${server}/api/v1/server`, {
      redirect: "manual",
      cache: "no-store",
      signal: AbortSignal.timeout(CHECK_TIMEOUT_MS),
    });
  return async (input, init) => {
    try {
      const response = await send(input, init);
      if (isExpired !== isSignInPrompt(response)) {
        await checkProxySession();
      }
      return response;
    } catch (error) {
      // A redirect to another origin looks like a network error.
      if (!isExpired && !init?.signal?.aborted) {
        await checkProxySession();
      }
      throw error;
    }
  };
}

/**
 * Requests a public resource. The failure of another request proves nothing, because a firewall may
 * have rejected only its content. Never rejects.
 */
export async function checkProxySession(): Promise<void> {
  if (probe && navigator.onLine) {
    checking ??= probe()
      .then(async (response) => {
        isExpired = isSignInPrompt(response);
        listeners.forEach((listener) => void listener());
        await response.text();
      })
      .catch(() => undefined) // The server is unreachable, which says nothing about the session.
      .finally(() => {
        checking = undefined;
      });
    await Promise.race([checking, new Promise((resolve) => setTimeout(resolve, MAX_DELAY_MS))]);
  }
}

function isSignInPrompt({ type, redirected, ok, status, headers }: Response): boolean {
  const contentType = headers.get("Content-Type") ?? "";
  return (
    type === "opaqueredirect" ||
    redirected ||
    (ok && contentType.includes("text/html")) ||
    (SIGN_IN_STATUSES.includes(status) && !contentType.includes("problem+json"))
  );
}
