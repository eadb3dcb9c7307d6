/** The page that shows the chat, and the server that it uses. */
interface Host {
  /** Whether the page belongs to another application, and has only the chat's components. */
  readonly isEmbedded: boolean;
  /** The server's origin. */
  readonly origin: string;
  /** The base path if the server is under a subpath, such as `/chat`. */
  readonly base: string;
}

/** The default is Kodama's own web app. */
export const host: Host = {
  isEmbedded: false,
  origin: location.origin,
  base: document.documentElement.dataset["base"] ?? "",
};

/** Declares that the page belongs to another application. Call it before the first render. */
export function embed(serverUrl: string): void {
  const { origin, pathname } = new URL(serverUrl, location.href);
  Object.assign(host, { isEmbedded: true, origin, base: pathname.replace(/\/+$/, "") });
}

/** Whether the page is in a frame, as the widget is. A frame rarely has the focus or a microphone. */
export const IS_FRAMED = globalThis.self !== globalThis.top;

/** The class of the element that contains an embedded component, with its dialogs and menus. */
export const ROOT_CLASS = "kodama";
