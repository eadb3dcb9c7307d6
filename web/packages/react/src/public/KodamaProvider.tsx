import type { Chat } from "@kodama/chat";
import type { Message } from "@kodama/client";
import { useStableCallback } from "@kodama/ui/browser";
import { type ComponentType, type ReactNode, useEffect, useMemo, useState } from "react";
import { KodamaContext } from "./context.js";
import type { MessageAction } from "./messageActions.js";
import { useRuntime } from "./useRuntime.js";

export interface KodamaProviderProps {
  /** The URL of the Kodama server, such as `https://chat.example.com`. */
  readonly baseUrl: string;
  /**
   * Your token endpoint. It returns the signed-in user's access token as plain text, or 401 or 403
   * if no user is signed in, which deletes the stored drafts and unsent messages. Every other
   * failure is retried.
   */
  readonly tokenUrl: string;
  /** Sends the requests to `tokenUrl`, for example with your application's credentials. */
  readonly tokenFetch?: typeof fetch | undefined;
  /** The components that show your own message types, by `messageType`. */
  readonly messageTypes?:
    | Readonly<Record<string, ComponentType<{ readonly message: Message }>>>
    | undefined;
  /** The actions of all messages, or a function that returns those of one. Default: `DEFAULT_MESSAGE_ACTIONS`. */
  readonly messageActions?:
    | readonly MessageAction[]
    | ((message: Message) => readonly MessageAction[])
    | undefined;
  /** If false, users cannot start threads, and replies appear among a room's messages. Default: true. */
  readonly threads?: boolean | undefined;
  /** A BCP 47 tag. Default: the page's `lang`. If Kodama lacks that language, the browser's. */
  readonly language?: string | undefined;
  readonly children?: ReactNode;
}

/**
 * Connects to Kodama as the user of `tokenUrl`, and renders no element of its own. Use one in a
 * page, and change its `key` when the user changes.
 */
export function KodamaProvider(props: KodamaProviderProps): ReactNode {
  const { baseUrl, tokenUrl, language, messageTypes, messageActions, threads = true } = props;
  const { runtime, loadFailure } = useRuntime(language);
  const [session, setSession] = useState<Chat | "signedOut">();
  const tokenFetch = useStableCallback((...request: Parameters<typeof fetch>) =>
    (props.tokenFetch ?? fetch)(...request),
  );

  useEffect(() => {
    const close = runtime?.connect({ baseUrl, tokenUrl, tokenFetch, threads }, setSession);
    return () => {
      close?.();
      setSession(undefined);
    };
  }, [runtime, baseUrl, tokenUrl, threads]);

  const extensions = useMemo(
    () => ({
      messageTypes,
      messageActions: typeof messageActions === "object" ? () => messageActions : messageActions,
    }),
    [messageTypes, messageActions],
  );
  const kodama = useMemo(() => {
    const isSignedOut = session === "signedOut";
    return {
      runtime,
      loadFailure,
      chat: isSignedOut ? undefined : session,
      isSignedOut,
      extensions,
    };
  }, [runtime, loadFailure, session, extensions]);
  return <KodamaContext.Provider value={kodama}>{props.children}</KodamaContext.Provider>;
}
