/** What the page around the frame and the frame say to each other. */

/** From the frame: it is there, or wants the next token. */
export interface Question {
  readonly kodama: "token";
}

/** From the page around it. */
export interface Answer {
  readonly kodama: "token";
  /** Absent when the application gives none: nobody is signed in there. */
  readonly token?: string | undefined;
  readonly roomId: string;
  readonly look: Look;
}

/** As the page around it looks, in values of CSS. */
export interface Look {
  readonly color: string;
  readonly background: string;
  readonly font: string;
  readonly accent: string;
}
