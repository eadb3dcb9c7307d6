export { type Command, type CommandContext, isAvailable, runCommand } from "./command";
export { CommandProvider, useCommandContext } from "./context";
