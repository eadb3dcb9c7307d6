import { storeShare } from "../src/browser/workerStorage";
import { handleClick } from "./actions";
import { showPush } from "./push";
import { sendReplies } from "./replies";
import { BASE, retryWhenOnline, worker } from "./scope";
import { activateShell, installShell, serveShell } from "./shell";
import { renewSubscription } from "./subscription";

worker.addEventListener("install", (event) => {
  // A closing page commits its deletions and cannot wait for this worker to pass them on.
  (event as { addRoutes?(rule: object): Promise<void> })
    .addRoutes?.({ condition: { requestMethod: "DELETE" }, source: "network" })
    .catch(() => undefined);
  event.waitUntil(installShell());
});
worker.addEventListener("activate", (event) => event.waitUntil(activateShell()));

worker.addEventListener("fetch", (event) => {
  const { request } = event;
  const sharePage = `${worker.location.origin}${BASE}/share`;
  if (request.method === "POST" && request.url === sharePage) {
    // The query makes the page discard the text of an earlier share by GET.
    const redirect = () => Response.redirect(`${sharePage}?posted`, 303);
    // If the share cannot be read or stored, the page reports that it received nothing.
    event.respondWith(storeShare(request).then(redirect, redirect));
  } else {
    serveShell(event);
  }
});

worker.addEventListener("push", (event) => {
  // A push shows that the device is online again.
  event.waitUntil(showPush(event.data).then(() => sendReplies().catch(() => undefined)));
});

worker.addEventListener("notificationclick", (event) => event.waitUntil(handleClick(event)));

worker.addEventListener("pushsubscriptionchange", (event) => {
  event.waitUntil(renewSubscription().catch(() => retryWhenOnline("subscription")));
});

// The browser repeats this event if its promise rejects.
worker.addEventListener("sync", (event) => {
  const sync = event as ExtendableEvent & { readonly tag: string };
  sync.waitUntil(sync.tag === "subscription" ? renewSubscription() : sendReplies());
});
