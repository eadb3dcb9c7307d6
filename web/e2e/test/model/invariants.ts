import { randomUUID } from "node:crypto";
import type { Message } from "@kodama/client";
import type { Profile } from "./globals.js";

interface Typed {
  /** The browser in which it was typed, until the user signs out there. */
  profile: Profile | undefined;
  isCleared: boolean;
}

/**
 * Nothing typed is lost: each text is sent, recoverable or discarded. Clearing the message box
 * discards a text only in the browser in which it was typed, or if the user signs out there.
 */
export class TypedTexts {
  readonly #unsent = new Map<string, Typed>();

  /** Returns a new, unique text. */
  type(profile: Profile): string {
    const text = randomUUID();
    this.#unsent.set(text, { profile, isCleared: false });
    return text;
  }

  cleared(profile: Profile, content: string): void {
    for (const [text, typed] of this.#unsent) {
      if (content.includes(text)) {
        typed.isCleared = true;
        typed.profile = typed.profile === profile ? undefined : typed.profile;
      }
    }
  }

  signedOut(profile: Profile): void {
    for (const typed of this.#unsent.values()) {
      typed.profile = typed.profile === profile ? undefined : typed.profile;
    }
  }

  /** A restore may lose the texts that only the server had. */
  restored(): void {
    for (const typed of this.#unsent.values()) {
      typed.isCleared ||= !typed.profile;
    }
  }

  findLost(history: readonly Message[], recoverable: string): string[] {
    for (const [text, { profile, isCleared }] of this.#unsent) {
      if ((isCleared && !profile) || history.some(({ content }) => content.includes(text))) {
        this.#unsent.delete(text);
      }
    }
    return [...this.#unsent.keys()].filter((text) => !recoverable.includes(text));
  }
}

/** Actions reach their target: each edit and reaction carries this tag of the displayed message. */
export function tagOf({ messageId }: Message): string {
  return `for${messageId.replace(/\W/g, "").slice(-12).toLowerCase()}`;
}

/** Returns the messages that have the tag of another one. */
export function findMisdirected(history: readonly Message[]): Message[] {
  return history.filter((message) =>
    [
      ...message.content.split(/\s/),
      ...(message.reactions ?? []).map(({ reaction }) => reaction),
    ].some((word) => word.startsWith("for") && word !== tagOf(message)),
  );
}
