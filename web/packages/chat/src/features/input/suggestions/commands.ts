import type { RoomCommand } from "@kodama/client";

export type CommandSuggestion = Pick<RoomCommand, "name" | "hint" | "description">;

/** The slash commands that an input suggests. */
export interface SuggestedCommands {
  startingWith(prefix: string): readonly CommandSuggestion[];
}
