import { matchLanguage } from "@kodama/ui/i18n";
import { SIGN_IN_STATUSES } from "@kodama/ui/requests";
import { BASE, worker } from "./scope";

/** Defined by `build/shell-precache.ts`. */
declare const PRECACHE: { version: string; shell: string[]; rest: string[] };

const { version, shell, rest } = PRECACHE;
const CACHE = `kodama-shell-${version}`;
/** The page registers the worker with its language as the query. */
const LANGUAGE = matchLanguage(worker.location.search.slice(1), worker.navigator.language);
const SHELL = urlsOf(shell);
/** The lazily loaded scripts that are not in the shell. */
const REST = urlsOf(rest);
/** Caching them waits this long, so that it does not slow down the first page load. */
const REST_DELAY_MS = 20_000;
let isCachingRest = false;

/** Adds the base path, and omits the texts of other languages. */
function urlsOf(paths: readonly string[]): string[] {
  return paths
    .filter(
      (path) =>
        (/\/texts-(.+)-(?:initial|lazy|admin|emoji)-/.exec(path)?.[1] ?? LANGUAGE) === LANGUAGE,
    )
    .map((path) => BASE + path);
}

/** Caches the app shell (HTML, scripts, styles, icons), so that the app opens offline. */
export async function installShell(): Promise<void> {
  const cache = await caches.open(CACHE);
  // The page comes last, because only the other files reveal a proxy's sign-in page by their type.
  const files = SHELL.filter((path) => path !== `${BASE}/`);
  await Promise.all(files.map((path) => add(cache, path, "reload")));
  await add(cache, `${BASE}/`, "reload");
  await worker.skipWaiting();
}

async function add(cache: Cache, path: string, mode: RequestCache = "default"): Promise<void> {
  const response = await fetch(path, { cache: mode });
  if (!isCacheable(path, response)) {
    throw new Error(`unexpected response for ${path}`);
  }
  await cache.put(path, response);
}

/** A proxy whose session has expired returns its sign-in page for any URL. */
function isCacheable(url: string, { ok, redirected, headers }: Response): boolean {
  return ok && !redirected && (url.endsWith("/") || !headers.get("Content-Type")?.includes("html"));
}

/** Deletes the shells of other versions. */
export async function activateShell(): Promise<void> {
  const outdated = (await caches.keys()).filter(
    (name) => name.startsWith("kodama-shell-") && name !== CACHE,
  );
  await Promise.all(outdated.map((name) => caches.delete(name)));
  await worker.clients.claim();
}

/** Responds to requests for the shell, and leaves all others to the browser. */
export function serveShell(event: FetchEvent): void {
  const request = event.request;
  const url = new URL(request.url);
  if (request.method !== "GET" || url.origin !== worker.location.origin) {
    return;
  }
  if (!url.pathname.startsWith(`${BASE}/`)) {
    return;
  }
  const { connection } = worker.navigator as { connection?: { saveData: boolean } };
  if (!isCachingRest && !connection?.saveData) {
    isCachingRest = true;
    event.waitUntil(
      cacheRest().catch(() => {
        isCachingRest = false; // The next request tries again.
      }),
    );
  }
  if (url.pathname.startsWith(`${BASE}/assets/`) || SHELL.includes(url.pathname)) {
    if (url.pathname !== `${BASE}/`) {
      event.respondWith(cachedFirst(request));
      return;
    }
  }
  if (request.mode === "navigate" && !isServerPath(url.pathname.slice(BASE.length))) {
    event.respondWith(shellPage(request));
  }
}

/** Whether the server handles this path directly. Such paths are never cached. */
export function isServerPath(path: string): boolean {
  return [
    "/api/",
    "/api-docs",
    "/manual",
    // The cached page's opener policy would detach an OAuth popup from its client.
    "/authorize/",
    "/sign-in/",
    "/embed/",
    "/slack/",
    "/oauth/",
    "/.well-known/",
    "/ws",
    "/health/",
    "/metrics",
    "/openapi.yaml",
    "/asyncapi.yaml",
  ].some((prefix) => path === prefix || path.startsWith(prefix));
}

/** Caches the scripts that have not been used yet, so that every page and dialog opens offline. */
async function cacheRest(): Promise<void> {
  const cache = await caches.open(CACHE);
  const cached = (await cache.keys()).map(({ url }) => new URL(url).pathname);
  const missing = REST.filter((path) => !cached.includes(path));
  if (missing.length > 0) {
    await new Promise((resolve) => setTimeout(resolve, REST_DELAY_MS));
  }
  for (const path of missing) {
    await add(cache, path);
  }
}

/** Cache-first strategy for hashed files, which never change. */
async function cachedFirst(request: Request): Promise<Response> {
  const cache = await caches.open(CACHE);
  const cached = await cache.match(request, { ignoreVary: true });
  if (cached) {
    return cached;
  }
  const answer = await fetch(request);
  if (isCacheable(request.url, answer)) {
    await cache.put(request, answer.clone());
  }
  return answer;
}

/** Network-first strategy for the HTML page, with the cached copy as the offline fallback. */
async function shellPage(request: Request): Promise<Response> {
  try {
    const answer = await fetch(request);
    const isProxySignIn =
      answer.type === "opaqueredirect" ||
      (SIGN_IN_STATUSES.includes(answer.status) && !answer.headers.has("Kodama-Reason"));
    if (answer.ok || isProxySignIn) {
      return answer;
    }
    throw new Error(`status ${answer.status}`);
  } catch (unreachable) {
    const cached = await (await caches.open(CACHE)).match(`${BASE}/`);
    if (cached) {
      return cached;
    }
    throw unreachable;
  }
}
