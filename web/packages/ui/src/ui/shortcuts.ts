import { isNavigating } from "../browser/inputMode";
import { isComposing } from "./composing";

/**
 * The keyboard shortcuts, used by both the key handlers and the shortcuts dialog. `Mod` is Ctrl, or
 * ⌘ on a Mac. `when` is the context in which a key applies; for example, single-letter message
 * shortcuts need keyboard navigation.
 */
export const SHORTCUTS = [
  { name: "search", keys: ["Mod+K"], when: "always", label: "palette.title" },
  { name: "previousRoom", keys: ["Alt+ArrowUp"], when: "always", label: "keys.rooms" },
  { name: "nextRoom", keys: ["Alt+ArrowDown"], when: "always", label: "keys.rooms" },
  { name: "previousUnread", keys: ["Alt+Shift+ArrowUp"], when: "always", label: "keys.unread" },
  { name: "nextUnread", keys: ["Alt+Shift+ArrowDown"], when: "always", label: "keys.unread" },
  { name: "roomMenu", keys: ["Shift+F10"], when: "always", label: "keys.roomMenu" },
  { name: "nextPart", keys: ["F6"], when: "always", label: "keys.part" },
  { name: "previousPart", keys: ["Shift+F6"], when: "always", label: "keys.part" },
  { name: "close", keys: ["Escape"], when: "always", label: "keys.close" },
  { name: "shortcuts", keys: ["Mod+/"], when: "always", label: "keys.this" },
  { name: "editLast", keys: ["ArrowUp"], when: "whileEmpty", label: "keys.editLast" },
  { name: "reactOften", keys: ["1", "2", "3", "4"], when: "onMessage", label: "keys.often" },
  { name: "react", keys: ["R"], when: "onMessage", label: "message.react" },
  { name: "quote", keys: ["Q"], when: "onMessage", label: "message.quote" },
  { name: "thread", keys: ["T"], when: "onMessage", label: "message.thread" },
  { name: "save", keys: ["S"], when: "onMessage", label: "message.save" },
  { name: "markUnread", keys: ["U"], when: "onMessage", label: "message.markUnread" },
  { name: "copyLink", keys: ["L"], when: "onMessage", label: "message.copyLink" },
  { name: "pin", keys: ["P"], when: "onMessage", label: "keys.pin" },
  { name: "edit", keys: ["E"], when: "onMessage", label: "message.edit" },
  { name: "delete", keys: ["Delete"], when: "onMessage", label: "message.delete" },
  { name: "nextRow", keys: ["J"], when: "inList", label: "list.keys.move" },
  { name: "previousRow", keys: ["K"], when: "inList", label: "list.keys.move" },
  { name: "reply", keys: ["R"], when: "inList", label: "inbox.reply" },
  { name: "clearRow", keys: ["E"], when: "inList", label: "list.keys.clear" },
  { name: "completeTask", keys: ["X"], when: "inList", label: "task.complete.long" },
  { name: "snooze", keys: ["H"], when: "inList", label: "inbox.snooze" },
  { name: "mute", keys: ["M"], when: "inList", label: "mute.title" },
  { name: "clearGroup", keys: ["Shift+E"], when: "inList", label: "inbox.markRead.group" },
  { name: "readAll", keys: ["Shift+Escape"], when: "inList", label: "inbox.markRead.all" },
  { name: "undo", keys: ["Z"], when: "inList", label: "inbox.undo" },
  { name: "send", keys: ["Enter", "Mod+Enter"], when: "enterSends", label: "keys.send" },
  { name: "break", keys: ["Shift+Enter"], when: "enterSends", label: "keys.break" },
  { name: "send", keys: ["Mod+Enter"], when: "enterBreaks", label: "keys.send" },
  { name: "break", keys: ["Enter"], when: "enterBreaks", label: "keys.break" },
] as const satisfies readonly {
  readonly name: string;
  readonly keys: readonly string[];
  readonly when: "always" | "onMessage" | "inList" | "whileEmpty" | "enterSends" | "enterBreaks";
  readonly label: string;
}[];

/** The formatting shortcuts of the message input. The link shortcut needs selected text. */
export const FORMAT_SHORTCUTS = {
  bold: "Mod+B",
  italic: "Mod+I",
  strike: "Mod+Shift+X",
  link: "Mod+K",
  numbers: "Mod+Shift+7",
  bullets: "Mod+Shift+8",
  quote: "Mod+Shift+9",
  code: "Mod+E",
  codeBlock: "Mod+Shift+E",
} as const;

export type FormatShortcut = keyof typeof FORMAT_SHORTCUTS;

export const IS_APPLE = /Mac|iPhone|iPad/.test(navigator.platform);

export type Shortcut = (typeof SHORTCUTS)[number];
type Scope = Shortcut["when"];
type NameOf<W extends Scope> = Extract<Shortcut, { readonly when: W }>["name"];

export type GlobalShortcut = NameOf<"always">;

const RUN_EVENT = "shortcut";

/** Calls the handlers of a global shortcut, as its keys do. */
export function runShortcut(name: GlobalShortcut): void {
  dispatchEvent(new KeyboardEvent(RUN_EVENT, { key: name }));
}

/** Returns the single-letter shortcut of a message action, if it has one. */
export function messageShortcutKey(name: string): string | undefined {
  const keys = SHORTCUTS.find((command) => command.name === name)?.keys;
  return keys?.find((key) => key.length === 1);
}

/** Formats a key press in the table's notation. */
export function keyComboOf(event: KeyboardEvent): string {
  // On a layout without Latin letters, such as Arabic or Korean, the key's position counts.
  const key =
    event.key > "\u036f" ? event.code.replace("Key", "").replace("Slash", "/") : event.key;
  return [
    event.ctrlKey || event.metaKey ? "Mod" : "",
    event.altKey || event.getModifierState("AltGraph") ? "Alt" : "",
    // Some keyboard layouts need Shift to type a symbol or a digit.
    event.shiftKey && /\p{L}/u.test(key) ? "Shift" : "",
    key.length === 1 ? key.toUpperCase() : key,
  ]
    .filter(Boolean)
    .join("+");
}

/** Whether a key press is a shortcut in a context. */
export function isShortcut(event: KeyboardEvent, where: Scope): boolean {
  const press = keyComboOf(event);
  return (
    !isComposing(event) &&
    SHORTCUTS.some(({ keys, when }) => when === where && keys.some((key) => key === press))
  );
}

/**
 * Registers handlers for the global shortcuts, or for those of one context. A handler that returns
 * `false` leaves the event to other handlers. Returns a function that unregisters them. Call it in a
 * layout effect, because a key press can come before the passive effects of a visible page.
 */
export function onShortcuts<W extends Scope = "always">(
  actions: { readonly [Name in NameOf<W>]?: (event: KeyboardEvent) => unknown },
  where?: W,
): () => void {
  const requested = new Map<string, (event: KeyboardEvent) => unknown>(Object.entries(actions));
  const onKeyDown = (event: KeyboardEvent) => {
    if (
      event.defaultPrevented ||
      isComposing(event) ||
      (where === "onMessage" && !isNavigating())
    ) {
      return;
    }
    const press = keyComboOf(event);
    for (const { name, keys, when } of SHORTCUTS) {
      const isMeant = when === (where ?? "always") && (keys as readonly string[]).includes(press);
      const act = isMeant ? requested.get(name) : undefined;
      if (act && act(event) !== false) {
        event.preventDefault();
      }
    }
  };
  const onRun = (event: Event) => {
    const press = event as KeyboardEvent;
    requested.get(press.key)?.(press);
  };
  addEventListener("keydown", onKeyDown);
  addEventListener(RUN_EVENT, onRun);
  return () => {
    removeEventListener("keydown", onKeyDown);
    removeEventListener(RUN_EVENT, onRun);
  };
}
