import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import { roomPath } from "../paths.js";
import type { TranslationList, TranslationRequest } from "../schemas.js";

/** The `KodamaApi` methods for translations by a language model. */
export abstract class TranslationMethods extends ApiBase {
  /** Translates up to 50 messages. Repeat the call for those whose status is `pending`. */
  translateMessages(
    roomId: string,
    { language, seqs }: TranslationRequest,
    options?: CallOptions,
  ): Promise<TranslationList> {
    return this.http.post(`${roomPath(roomId)}/translations`, { language, seqs }, options);
  }
}
