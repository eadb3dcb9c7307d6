/** The base path if the app is served under a subpath, such as `/chat`. */
export const BASE = document.documentElement.dataset["base"] ?? "";

/** The server's base URL. */
export const SERVER = location.origin + BASE;
