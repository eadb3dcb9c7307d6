/** The `postMessage` protocol between the host page and the iframe. */

/** Sent by the iframe when it has loaded, and whenever it needs a new token. */
export interface TokenRequest {
  readonly kodama: "token";
}

/** Sent by the host page. */
export interface TokenResponse {
  readonly kodama: "token";
  /** Absent if no user is signed in to the host application. */
  readonly token?: string | undefined;
  readonly roomId: string;
  readonly look: Theme;
}

/** The appearance of the host page, as CSS values. */
export interface Theme {
  readonly color: string;
  readonly background: string;
  readonly font: string;
  readonly accent: string;
}
