import type { BlockValues } from "@kodama/client";
import { createContext, useContext } from "react";
import type { BotActions } from "../integrations/bots/botActions";
import type { Control } from "./controlsOf";

/** What `Blocks` provides to its blocks and controls. */
export interface BlocksState {
  readonly values: BlockValues;
  readonly errors: Readonly<Record<string, string>> | undefined;
  readonly disabled: boolean;
  readonly autoFocus: boolean;
  readonly actions: BotActions;
  /** Whether another control has the same visible label. */
  readonly isAmbiguous: (control: Control) => boolean;
  /** Stores a value without sending it. */
  readonly change: (id: string, values: readonly string[]) => void;
  /** Asks for any confirmation, opens `url`, stores the value, and sends it if the control dispatches. */
  readonly commit: (control: Control, values: readonly string[], url?: string) => void;
}

export const BlocksContext = createContext<BlocksState | null>(null);

export function useBlocks(): BlocksState {
  const state = useContext(BlocksContext);
  if (state === null) {
    throw new Error("a block is rendered outside of Blocks");
  }
  return state;
}

export interface ControlProps {
  readonly control: Control;
  readonly values: readonly string[];
  /** Whether the control belongs to an input block. */
  readonly isField: boolean;
  /** The attributes of the control's main element. */
  readonly attributes: {
    readonly id?: string;
    readonly disabled: boolean;
    readonly "aria-label": string | undefined;
    readonly "aria-describedby"?: string;
    readonly "aria-invalid"?: boolean;
  };
  /** The attributes of the element that can get the initial focus. */
  readonly focus: { readonly autoFocus?: true; readonly "data-autofocus"?: true };
}
