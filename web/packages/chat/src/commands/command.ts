import type { Room } from "@kodama/client";
import type { GlobalShortcut } from "@kodama/ui";
import type { Route } from "@kodama/ui/browser";
import type { Translate } from "@kodama/ui/i18n";
import type { LucideIcon } from "lucide-react";
import type { ReactNode } from "react";
import type { Chat } from "../chat/chat";

/** What the page that contains the commands does for them. */
export interface CommandHost {
  /** Loads the registry. */
  readonly load: () => Promise<readonly Command[]>;
  readonly navigate: (route: Route) => void;
  /** Shows one dialog, which outlives the menu or palette that ran the command. Resolves when it closes. */
  readonly showDialog: (render: (onClose: () => void) => ReactNode) => Promise<void>;
}

export interface CommandContext extends CommandHost {
  readonly chat: Chat;
  readonly t: Translate;
  /** The room that is open, or whose menu or composer runs the command. */
  readonly room: Room | undefined;
}

/** A text in any language, so that the palette can also match it in English. */
export type Text = (t: Translate) => string;

/** An action or a destination. The palette, menus and the composer all use this one definition. */
export interface Command {
  readonly title: Text;
  /** The page or the setting that the command belongs to. */
  readonly location?: Text;
  /** Further phrases that find the command in the palette. */
  readonly keywords?: readonly string[];
  readonly Icon: LucideIcon;
  readonly danger?: boolean;
  readonly shortcut?: GlobalShortcut;
  /** The name after the slash, and any aliases. Without `usage`, the command takes no argument. */
  readonly slash?: { readonly names: readonly [string, ...string[]]; readonly usage?: Text };
  /** A command without this function is always available. */
  readonly isAvailable?: (context: CommandContext) => boolean;
  /**
   * Resolves to false if the command has not used its argument, which the composer then keeps.
   *
   * @param argument the text after a slash command, or empty
   */
  readonly run: (context: CommandContext, argument: string) => unknown;
}

export function isAvailable(command: Command, context: CommandContext): boolean {
  return command.isAvailable?.(context) ?? true;
}

/** Runs a command without an argument, and reports a failure in a toast. */
export async function runCommand(command: Command, context: CommandContext): Promise<void> {
  await context.chat.attempt(() => command.run(context, ""));
}
