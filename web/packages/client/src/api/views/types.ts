import type { Block, BlockValues } from "../blocks/types.js";

/** A bot's Home tab, or one view of a modal. */
export interface BotView {
  readonly viewId: string;
  /** The first view of the same modal. */
  readonly rootViewId: string;
  /** The bot. */
  readonly userId: string;
  /** Increases with each update. */
  readonly version: number;
  /** Absent in a Home tab. */
  readonly title?: string;
  /** The label of the submit button. Without it, the view cannot be submitted. */
  readonly submit?: string;
  /** The label of the button that closes this view. */
  readonly close?: string;
  /** Whether closing this view closes the whole modal. */
  readonly clearOnClose?: boolean;
  readonly blocks: readonly Block[];
}

export interface ViewSubmission {
  /** The version that the user filled in. */
  readonly version: number;
  readonly state?: BlockValues | undefined;
}

export interface ViewSubmissionResult {
  /** Empty if the bot accepted the submission. */
  readonly errors: readonly ViewError[];
}

export interface ViewError {
  /** Absent if the error is about the whole view. */
  readonly controlId?: string;
  readonly message: string;
}

export interface ViewClosing {
  /** Closes all views of the modal. */
  readonly all?: boolean | undefined;
  readonly state?: BlockValues | undefined;
}

export type BotTab = "home" | "messages";

/** The tabs of the direct conversation with a bot. */
export interface BotHome {
  readonly homeTab: boolean;
  readonly messagesTabHidden: boolean;
  readonly messagesTabReadOnly: boolean;
  /** Absent until the bot publishes one for this user. */
  readonly view?: BotView;
}
