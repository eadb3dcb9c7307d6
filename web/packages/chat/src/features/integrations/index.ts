export { runBotShortcut, shortcutKey } from "./bots/botShortcuts";
export { ephemeralPlugin } from "./bots/commandResponses";
export { ShortcutLabel } from "./bots/ShortcutLabel";
export { useGlobalShortcuts } from "./bots/useGlobalShortcuts";
