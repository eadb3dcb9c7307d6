/*
 * The service worker. It caches the app shell (HTML, scripts, styles, icons) so that the app opens
 * offline, and never handles the API, the WebSocket or any other user data. It also shows push
 * notifications, even when no tab is open. The build fills in the version and the file lists.
 */
const CACHE = `kodama-shell-${"__VERSION__"}`;
/** The base path, if the app is served under a subpath. */
const BASE = self.location.pathname.replace(/\/sw\.js$/, "");
const SHELL = "__SHELL__".map((path) => BASE + path);
/** The lazily loaded scripts that are not in the shell. */
const REST = "__REST__".map((path) => BASE + path);
/** Caching them waits this long, so that it does not slow down the first page load. */
const REST_DELAY_MS = 20_000;
let isCachingRest = false;

self.addEventListener("install", (event) => {
  event.waitUntil(
    caches
      .open(CACHE)
      .then((cache) => cache.addAll(SHELL.map((url) => new Request(url, { cache: "reload" }))))
      .then(() => self.skipWaiting()),
  );
});

self.addEventListener("activate", (event) => {
  event.waitUntil(
    caches
      .keys()
      .then((names) =>
        Promise.all(
          names
            .filter((name) => name.startsWith("kodama-shell-") && name !== CACHE)
            .map((name) => caches.delete(name)),
        ),
      )
      .then(() => self.clients.claim()),
  );
});

self.addEventListener("fetch", (event) => {
  const request = event.request;
  const url = new URL(request.url);
  if (request.method !== "GET" || url.origin !== self.location.origin) {
    return;
  }
  if (!url.pathname.startsWith(`${BASE}/`)) {
    return;
  }
  if (!isCachingRest && !self.navigator.connection?.saveData) {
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
  if (request.mode === "navigate" && !isServers(url.pathname.slice(BASE.length))) {
    event.respondWith(shellPage(request));
  }
});

/** Pushes that arrive together are handled in order, so that each one replaces the one before. */
let lastPush = Promise.resolve();

self.addEventListener("push", (event) => {
  const push = event.data.json();
  const shown = lastPush.then(() => notify(push));
  lastPush = shown.catch(() => undefined);
  event.waitUntil(shown);
});

/** Shows a notification in place of any earlier one for the same room. */
async function notify({ title, body, topic, room_id: roomId, seq, thread_seq: root }) {
  try {
    // iOS does not replace notifications by tag.
    for (const earlier of await self.registration.getNotifications({ tag: topic })) {
      if (earlier.tag === topic) {
        earlier.close();
      }
    }
  } catch {
    // Safari revokes the subscription if a push shows nothing, so continue.
  }
  await self.registration.showNotification(title, {
    body,
    tag: topic,
    renotify: true,
    icon: `${BASE}/icons/kodama-192.png`,
    data: { path: `${BASE}/r/${roomId}${root ? `/thread/${root}/${seq}` : ""}` },
  });
}

self.addEventListener("notificationclick", (event) => {
  event.notification.close();
  event.waitUntil(openPage(event.notification.data.path));
});

/** Opens a path in an existing window, or in a new one if there is none. */
async function openPage(path) {
  const [page] = await self.clients.matchAll({ type: "window" });
  if (page) {
    page.postMessage({ open: path });
    await page.focus();
  } else {
    await self.clients.openWindow(path);
  }
}

/** Whether the server handles this path directly. Such paths are never cached. */
function isServers(path) {
  return [
    "/api/",
    "/api-docs",
    "/embed/",
    "/ws",
    "/health/",
    "/metrics",
    "/openapi.yaml",
    "/asyncapi.yaml",
  ].some((prefix) => path === prefix || path.startsWith(prefix));
}

/** Caches the scripts that have not been used yet, so that every page and dialog opens offline. */
async function cacheRest() {
  const cache = await caches.open(CACHE);
  const cached = (await cache.keys()).map(({ url }) => new URL(url).pathname);
  const missing = REST.filter((path) => !cached.includes(path));
  if (missing.length > 0) {
    await new Promise((resolve) => setTimeout(resolve, REST_DELAY_MS));
  }
  for (const path of missing) {
    await cache.add(path);
  }
}

/** Cache-first strategy for hashed files, which never change. */
async function cachedFirst(request) {
  const cache = await caches.open(CACHE);
  const cached = await cache.match(request, { ignoreVary: true });
  if (cached) {
    return cached;
  }
  const answer = await fetch(request);
  if (answer.ok) {
    await cache.put(request, answer.clone());
  }
  return answer;
}

/** Network-first strategy for the HTML page, with the cached copy as the offline fallback. */
async function shellPage(request) {
  try {
    const answer = await fetch(request);
    if (answer.ok) {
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
