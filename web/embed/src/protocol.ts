/** What the page around the frame and the frame say to each other. */

/** From the frame: it is there, or wants the next token. */
export interface TokenRequest {
  readonly kodama: "token";
}

/** From the page around it. */
export interface TokenResponse {
  readonly kodama: "token";
  /** Absent when the application gives none: nobody is signed in there. */
  readonly token?: string | undefined;
  readonly roomId: string;
  readonly look: Theme;
}

/** As the page around it looks, in values of CSS. */
export interface Theme {
  readonly color: string;
  readonly background: string;
  readonly font: string;
  readonly accent: string;
}
