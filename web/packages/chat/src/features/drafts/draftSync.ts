import { type Draft, type DraftsApi, ProblemError, randomUuid } from "@kodama/client";
import { draftKeyOf, parseDraftKey } from "./draftKey";
import type { Drafts, ReplacedText } from "./drafts";
import { type DraftValue, EMPTY, isSame, merge, normalize } from "./merge";
import { keepReplaced, preserves } from "./replacedTexts";

/** What this browser knows about the server's copy of a draft. */
export interface SyncState {
  readonly rev: number;
  /** The draft at that revision. */
  readonly base: DraftValue;
  /**
   * Present if this browser wrote `base`. Before another version replaces it, that write is repeated.
   * The server recognizes the repetition, unless a restore has lost the write.
   */
  readonly baseWriteSeq?: number | undefined;
  /** The text that this browser wrote last, while other devices continue it. */
  readonly written?: ReplacedText | undefined;
  /**
   * A write with an unknown outcome, which is repeated before anything else. Otherwise, text that
   * was saved as the page closed would look new after another device has sent it.
   */
  readonly attempt?: { readonly writeSeq: number; readonly value: DraftValue };
}

/** No draft has this revision, so a write with it stores nothing. */
const IMPOSSIBLE_REV = Number.MAX_SAFE_INTEGER;

/** This browser as a writer. Stored under the empty key; `seq` advances with each change of a state. */
interface Writer {
  readonly id: string;
  readonly seq: number;
}

/** Exchanges drafts with the server. It has no timers, and any number of tabs can run it at once. */
export class DraftSync {
  readonly #drafts: Drafts;
  readonly #api: Pick<DraftsApi, "save">;
  readonly #refetch: () => void;
  readonly #saving = new Map<string, Promise<void>>();
  /** The values that exceed a limit of the server. They stay in this browser. */
  readonly #rejected = new Map<string, DraftValue>();
  /** The drafts for which a list was ignored because of an open attempt. */
  readonly #skipped = new Set<string>();
  /** The drafts that wait for a list after a conflict. Further writes would keep overtaking that list. */
  readonly #conflicts = new Set<string>();
  #expectedEchoes = 0;

  /** `refetch` schedules a request for the server's list, which goes to `receive`. */
  constructor(drafts: Drafts, api: Pick<DraftsApi, "save">, refetch: () => void) {
    this.#drafts = drafts;
    this.#api = api;
    this.#refetch = refetch;
  }

  /**
   * Handles a `state` frame. Each write of this tab causes one, which needs no request. If the
   * skipped frame was another device's, this tab's own frame causes the request instead.
   */
  onChanged(): void {
    if (this.#expectedEchoes > 0) {
      this.#expectedEchoes--;
    } else {
      this.#refetch();
    }
  }

  /**
   * Merges the server's drafts into those of this browser.
   *
   * @param version the stored `Writer` from before the request, which reveals an overtaken response
   */
  receive(list: readonly Draft[], version: string): void {
    this.#expectedEchoes = 0;
    if (this.#drafts.isCleared) {
      return;
    }
    if (version !== this.#drafts.storage.read("draftSync", "")) {
      this.#refetch();
      return;
    }
    this.#conflicts.clear();
    const remote = new Map(list.map((one) => [draftKeyOf(one.roomId, one.threadSeq), one]));
    for (const key of new Set([...this.#keys(), ...remote.keys()])) {
      const state = this.#state(key);
      const { rev, base, baseWriteSeq, attempt } = state;
      const draft = remote.get(key) ?? { ...EMPTY, rev: 0 };
      if (attempt) {
        this.#skipped.add(key);
      } else if (draft.rev !== rev || !isSame(normalize(draft), base)) {
        if (baseWriteSeq) {
          this.#setState(key, { ...state, attempt: { writeSeq: baseWriteSeq, value: base } });
        } else {
          this.#merge(key, base, draft);
        }
      }
    }
  }

  /** Saves all changed drafts. If it rejects, fetch the list and call it again. */
  async save(): Promise<void> {
    const keys = new Set([...this.#keys(), ...this.#skipped]);
    await Promise.all([...keys].map((key) => this.#saveInTurn(key)));
  }

  async #saveInTurn(key: string): Promise<void> {
    while (this.#saving.has(key)) {
      await this.#saving.get(key);
    }
    const saving = this.#save(key).finally(() => this.#saving.delete(key));
    this.#saving.set(key, saving);
    await saving;
  }

  async #save(key: string): Promise<void> {
    const pending = this.#state(key);
    if (pending.attempt) {
      await this.#write(key, pending, pending.attempt);
    }
    const state = this.#state(key);
    const value = this.#local(key);
    const isNew = !isSame(value, state.base) && !isSame(value, this.#rejected.get(key));
    if (isNew && !state.attempt && !this.#conflicts.has(key) && !this.#drafts.isCleared) {
      const next = { ...state, attempt: { writeSeq: this.#advance(), value } };
      this.#setState(key, next);
      this.#expectedEchoes++;
      await this.#write(key, next, next.attempt);
    }
    if (this.#skipped.delete(key)) {
      this.#refetch();
    }
  }

  async #write(
    key: string,
    { rev, base, baseWriteSeq, written }: SyncState,
    attempt: Required<SyncState>["attempt"],
  ): Promise<void> {
    const { roomId, seq: threadSeq } = parseDraftKey(key);
    const { writeSeq, value } = attempt;
    const isCheck = writeSeq === baseWriteSeq;
    const { files, ...fields } = value;
    // Another tab may have finished the same attempt.
    const isOpen = () => this.#state(key).attempt?.writeSeq === writeSeq;
    try {
      const current = await this.#api.save({
        ...fields,
        roomId,
        threadSeq,
        rev: isCheck ? IMPOSSIBLE_REV : rev,
        fileIds: files?.map(({ fileId }) => fileId),
        deviceId: this.#writer().id,
        writeSeq,
      });
      if (isOpen()) {
        this.#merge(key, value, current, writeSeq);
      }
    } catch (error) {
      this.#expectedEchoes = 0;
      const isConflict = error instanceof ProblemError && error.code === "changed";
      const isInvalid = error instanceof ProblemError && [413, 422].includes(error.status);
      if (!isConflict && !isInvalid) {
        throw error;
      }
      this.#refetch();
      if (isInvalid) {
        this.#rejected.set(key, value);
      } else {
        this.#conflicts.add(key);
      }
      if (isOpen()) {
        // Without a base, the text of a lost write is merged and saved like new text.
        this.#setState(
          key,
          isCheck ? { rev: 0, base: EMPTY } : { rev, base, baseWriteSeq, written },
        );
      }
    }
  }

  #merge(
    key: string,
    base: DraftValue,
    draft: DraftValue & Pick<Draft, "rev">,
    writeSeq?: number,
  ): void {
    const [local, remote] = [this.#local(key), normalize(draft)];
    const merged = merge(base, local, remote);
    // A `writeSeq` is also the time of its write.
    let written = writeSeq
      ? { text: base.content, writtenAtMs: writeSeq }
      : this.#state(key).written;
    // Text that the user has changed here since is part of the merged draft.
    if (
      written &&
      local.content === base.content &&
      merged.content !== local.content &&
      !preserves(merged.content, written.text)
    ) {
      keepReplaced(this.#drafts, key, written);
      written = undefined;
    }
    if (!isSame(merged, local)) {
      const { content, ...details } = merged;
      const request = content ? this.#drafts.details(key).request : undefined;
      this.#drafts.replace(key, content, { ...details, request });
    }
    const baseWriteSeq = remote.content === base.content ? writeSeq : undefined;
    this.#setState(key, {
      rev: draft.rev,
      base: remote,
      baseWriteSeq,
      written: baseWriteSeq ? undefined : written,
    });
  }

  /** An unsaved edit depends on the version of its message, and stays in this browser. */
  #keys(): readonly string[] {
    return this.#drafts.storage.keys().filter((key) => !parseDraftKey(key).isEdit);
  }

  #local(key: string): DraftValue {
    const drafts = this.#drafts;
    return normalize({ ...drafts.details(key), content: drafts.storage.read("draft", key) });
  }

  #state(key: string): SyncState {
    return { rev: 0, base: EMPTY, ...this.#drafts.storage.readJson<SyncState>("draftSync", key) };
  }

  #setState(key: string, state: SyncState): void {
    this.#advance();
    const json = state.rev > 0 || state.attempt ? JSON.stringify(state) : "";
    this.#drafts.storage.write("draftSync", key, json);
  }

  #writer(): Writer {
    return { id: randomUuid(), seq: 0, ...this.#drafts.storage.readJson<Writer>("draftSync", "") };
  }

  /** Uses the clock, so that two tabs that read the same value do not choose the same number. */
  #advance(): number {
    const writer = this.#writer();
    const seq = Math.max(writer.seq + 1, Date.now());
    this.#drafts.storage.write("draftSync", "", JSON.stringify({ ...writer, seq }));
    return seq;
  }
}
