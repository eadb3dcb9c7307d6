import type { Chat, Extensions } from "@kodama/chat";
import { createContext, useContext } from "react";

type Runtime = typeof import("../embedded/runtime");

export interface Kodama {
  /** Present once the code and the texts have loaded. */
  readonly runtime: Runtime | undefined;
  /** The text to show while the first download has failed and is being retried. */
  readonly loadFailure: string | undefined;
  /** Present while the user is known and signed in. */
  readonly chat: Chat | undefined;
  /** Whether the user has signed out, or none was signed in. */
  readonly isSignedOut: boolean;
  readonly extensions: Extensions;
}

export const KodamaContext = createContext<Kodama | null>(null);

export function useKodama(): Kodama {
  const kodama = useContext(KodamaContext);
  if (kodama === null) {
    throw new Error("Kodama's components and hooks must be inside a <KodamaProvider>.");
  }
  return kodama;
}
