import { withQuery } from "../../http/http-client.js";
import type { CallOptions, PageRange } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import type { SavedMessage, SavedMessageList } from "../schemas.js";

/** The `KodamaApi` methods for saved messages. */
export abstract class SavedMessageMethods extends ApiBase {
  /** Adds a message to the caller's private list of saved messages. */
  saveMessage(messageId: string, options?: CallOptions): Promise<void> {
    return this.http.put(savedPath(messageId), undefined, options);
  }

  unsaveMessage(messageId: string, options?: CallOptions): Promise<void> {
    return this.http.delete(savedPath(messageId), options);
  }

  /** Returns the current state of the caller's saved messages, most recently saved first. */
  savedMessages(range: PageRange = {}, options?: CallOptions): Promise<SavedMessageList> {
    return this.http.get(withQuery("/saved", { ...range }), options);
  }

  /** Saves a message with a reminder at a future time. An empty string removes the reminder. */
  setReminder(messageId: string, remindAt: string, options?: CallOptions): Promise<void> {
    return this.http.put(savedPath(messageId), { remind_at: remindAt }, options);
  }

  /** Gives a message the reminder that `savedMessages` listed, and after a removal also its position. */
  restoreSavedMessage(
    {
      messageId,
      remindAt = "",
      remindedAt,
      position,
    }: Pick<SavedMessage, "messageId" | "remindAt" | "remindedAt" | "position">,
    options?: CallOptions,
  ): Promise<void> {
    return this.http.put(
      savedPath(messageId),
      { remind_at: remindAt, reminded_at: remindedAt, position },
      options,
    );
  }
}

function savedPath(messageId: string): string {
  return `/saved/${encodeURIComponent(messageId)}`;
}
