import type { Block, BlockValues } from "@kodama/client";
import { readStorage, writeStorage } from "@kodama/ui/browser";
import { useEffect, useMemo } from "react";
import { createStore, useStore } from "zustand";
import type { Chat } from "../../chat/chat";
import { useChat } from "../../chat/context";
import { perChat } from "../../chat/perChat";
import { type Control, controlsOf, hasValue } from "./controlsOf";

/** The user's value of a control. */
interface Edit {
  readonly values: readonly string[];
  /**
   * For a choice that is sent at once: the fingerprints of its earlier values. An update with one of
   * them as the initial value predates this edit.
   */
  readonly earlier?: readonly string[];
}

type Edits = Readonly<Record<string, Edit>>;

const MAX_EARLIER = 20;

/** By key. `sessionStorage` has a copy, which is read after a reload. */
const editsOf = perChat(() => createStore<Readonly<Record<string, Edits>>>(() => ({})));

const storageKey = (chat: Chat, key: string) => `kodama.bots.input.${chat.client.userId}.${key}`;
const fingerprint = (values: readonly string[] = []) => values.toSorted().join();

/**
 * Returns the values of the controls in a message or view. The user's input outlives the component,
 * updates of the blocks and a reload. Only a choice that is sent at once follows the bot's updates.
 *
 * @param currentRoomId the initial value of controls with `defaultToCurrentRoom`
 */
export function useBlockValues(key: string, blocks: readonly Block[], currentRoomId?: string) {
  const chat = useChat();
  const changed = useStore(editsOf(chat), (all) => all[key]);
  const edits = useMemo(() => changed ?? read(chat, key), [changed, chat, key]);
  const controls = useMemo(() => controlsOf(blocks), [blocks]);
  useEffect(() => {
    const all = Object.entries(read(chat, key));
    const kept = all.filter(([id, { values, earlier }]) => {
      const initial = fingerprint(controls.find((control) => control.id === id)?.initial);
      return !earlier || (earlier.includes(initial) && initial !== fingerprint(values));
    });
    if (kept.length < all.length) {
      write(chat, key, Object.fromEntries(kept));
    }
  }, [chat, key, controls]);

  const currentValue = ({ id, initial, options, defaultToCurrentRoom }: Control) =>
    (
      edits[id]?.values ??
      initial ??
      (defaultToCurrentRoom && currentRoomId ? [currentRoomId] : [])
    ).filter((value) => options?.some((option) => option.value === value) ?? true);
  const values: BlockValues = Object.fromEntries(
    controls
      .filter((control) => hasValue(control) || edits[control.id])
      .map((control) => [control.id, currentValue(control)]),
  );
  const onChange = (id: string, next: readonly string[]) => {
    const before = read(chat, key);
    const control = controls.find((other) => other.id === id);
    const followsBot = control?.dispatch && control.type !== "text_input";
    const earlier = followsBot && [
      ...(before[id]?.earlier ?? []).slice(-MAX_EARLIER),
      fingerprint(control.initial),
      fingerprint(values[id]),
    ];
    write(chat, key, { ...before, [id]: { values: next, ...(earlier && { earlier }) } });
  };
  return { values, onChange };
}

/** Whether the user has changed a control of the message or view. */
export function hasEdits(chat: Chat, key: string): boolean {
  return Object.keys(read(chat, key)).length > 0;
}

export function forgetBlockValues(chat: Chat, key: string): void {
  write(chat, key, {});
}

function read(chat: Chat, key: string): Edits {
  try {
    const edits = editsOf(chat).getState()[key];
    return edits ?? JSON.parse(readStorage(storageKey(chat, key), "sessionStorage") ?? "{}");
  } catch {
    return {};
  }
}

function write(chat: Chat, key: string, edits: Edits): void {
  editsOf(chat).setState({ [key]: edits });
  const json = Object.keys(edits).length > 0 ? JSON.stringify(edits) : null;
  writeStorage(storageKey(chat, key), json, "sessionStorage");
}
