import type { Page } from "@playwright/test";

export interface HeldConnection {
  readonly mayConnect: Promise<void>;
  readonly connect: () => void;
}

/** Keeps a page from receiving its `welcome` frame until the test calls `connect`. */
export async function holdConnection(page: Page): Promise<HeldConnection> {
  let connect: () => void = () => undefined;
  const mayConnect = new Promise<void>((resolve) => {
    connect = resolve;
  });
  await page.routeWebSocket(/\/ws$/, (socket) => {
    const upstream = socket.connectToServer();
    socket.onMessage((frame) => mayConnect.then(() => upstream.send(frame)));
  });
  // Long polling would connect earlier.
  await page.route(/\/ws\?polling=/, (route) => route.fulfill({ body: "" }));
  return { mayConnect, connect };
}
