/** The connected models, each with the host that receives its input. */
export interface Models {
  /** Translates and summarizes. */
  readonly chat?: { readonly host: string };
  /** Transcribes. */
  readonly speech?: { readonly host: string };
}

export const NO_MODELS: Models = {};
