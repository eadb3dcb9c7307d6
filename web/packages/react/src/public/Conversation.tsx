import type { ReactNode } from "react";
import { LoadFailure } from "../embedded/LoadFailure.js";
import { useKodama } from "./context.js";
import { useConnection } from "./hooks.js";

export interface ConversationProps {
  /** The room to show. Without it and `externalId`, the component asks the user to select one. */
  readonly roomId?: string | undefined;
  /** Your own ID of a managed room, in place of `roomId`. */
  readonly externalId?: string | undefined;
  /** Called when the user follows a link to another room. */
  readonly onOpenRoom?: ((roomId: string) => void) | undefined;
  /** Adds a header with the room's name and a back button that calls this. */
  readonly onBack?: (() => void) | undefined;
  readonly className?: string | undefined;
}

/** A room's messages, threads and composer. It fills the height of its parent. */
export function Conversation({ className = "", ...props }: ConversationProps): ReactNode {
  const { runtime, loadFailure, chat, extensions } = useKodama();
  const connection = useConnection();
  return (
    <div className={`kodama kodama-conversation ${className}`}>
      <LoadFailure text={loadFailure} />
      {runtime && (
        <runtime.Frame chat={chat} connection={connection} showsStatus>
          <runtime.ConversationView {...props} extensions={extensions} />
        </runtime.Frame>
      )}
    </div>
  );
}
