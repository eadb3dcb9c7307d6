import { withQuery } from "../../http/http-client.js";
import type { CallOptions, PageRange } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import type { MessageCallOptions } from "../messages/call-options.js";
import { actionPath, messagePath } from "../paths.js";
import type { Message, NoteVersions } from "../schemas.js";

/** The `KodamaApi` methods for shared notes. Edit a note like any other message. */
export abstract class NoteMethods extends ApiBase {
  /** Permanently turns one of the caller's messages into a note that other members can edit. */
  shareAsNote(roomId: string, seq: number, options?: MessageCallOptions): Promise<Message> {
    return this.http.put(actionPath(roomId, seq, "/note", options), undefined, options);
  }

  /** Returns a page of a note's last 50 versions, newest first. */
  listNoteVersions(
    roomId: string,
    seq: number,
    range: PageRange = {},
    options?: CallOptions,
  ): Promise<NoteVersions> {
    return this.http.get(withQuery(`${messagePath(roomId, seq)}/versions`, { ...range }), options);
  }
}
