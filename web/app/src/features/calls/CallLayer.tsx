import { useChat } from "@kodama/chat";
import { useT } from "@kodama/ui/i18n";
import { useEffect } from "react";
import { useStore } from "zustand";
import { CallBar } from "./bar/CallBar";
import { CallAlert } from "./CallAlert";
import { joinRequestedCall } from "./joinCall";
import { ownCallOf } from "./store";

/**
 * The user's call. All that a call needs is imported statically from here, because a deploy during
 * the call removes this version's scripts from the server.
 */
export default function CallLayer() {
  const t = useT();
  const chat = useChat();
  const own = ownCallOf(chat);
  const { request, call, connectedAt, failure } = useStore(own);
  useEffect(() => request && joinRequestedCall(chat), [chat, request]);
  return (
    <>
      {call && <CallBar key={call.roomId} call={call} connectedAt={connectedAt} />}
      {failure && (
        <div data-part="call" className="m-2 shrink-0 md:mb-0">
          <CallAlert
            text={t(`call.failure.${failure}`)}
            action={t("app.close")}
            onAction={() => own.setState({ failure: undefined })}
          />
        </div>
      )}
    </>
  );
}
