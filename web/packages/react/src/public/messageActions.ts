import type { Message } from "@kodama/client";
import type { ReactNode } from "react";

/** The built-in message actions. Each appears only where the user may take it. */
export const DEFAULT_MESSAGE_ACTIONS = [
  "react",
  "quote",
  "thread",
  "edit",
  "delete",
  "copy",
  "markUnread",
  "request",
  "shareAsNote",
  "closePoll",
  "removeLinks",
  "reactors",
  "readers",
  "translate",
  "translateRoom",
  "report",
  "block",
  "botShortcuts",
] as const;

/** Your own item in a message's menu. */
export interface CustomMessageAction {
  /** The item's text. It must be unique within the menu. */
  readonly label: string;
  readonly icon?: ReactNode;
  /** Shows the item in the color of errors. */
  readonly danger?: boolean | undefined;
  /** If it throws or rejects, the user sees an error notice. */
  readonly onSelect: (message: Message) => unknown;
}

/** The name of a built-in action, or your own action. */
export type MessageAction = (typeof DEFAULT_MESSAGE_ACTIONS)[number] | CustomMessageAction;
