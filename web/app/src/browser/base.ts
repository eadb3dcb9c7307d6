import { host } from "@kodama/ui/browser";

/** The base path if the app is served under a subpath, such as `/chat`. */
export const BASE = host.base;

/** The server's base URL. */
export const SERVER = host.origin + BASE;
