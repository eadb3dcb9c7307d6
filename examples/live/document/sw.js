// Network-first cache, so that the page also opens offline.
self.onfetch = (event) => {
  const { origin, pathname } = new URL(event.request.url);
  if (origin !== location.origin && !pathname.startsWith("/embed/")) return;
  if (pathname === "/me") return;
  event.respondWith(
    caches.open("document").then(async (kept) => {
      try {
        const answer = await fetch(event.request);
        await kept.put(event.request, answer.clone());
        return answer;
      } catch (failure) {
        return (await kept.match(event.request)) ?? Promise.reject(failure);
      }
    }),
  );
};
self.onactivate = (event) => event.waitUntil(self.clients.claim());
