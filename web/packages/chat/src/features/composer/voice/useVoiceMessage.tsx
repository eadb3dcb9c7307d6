import { hasKeyboard, lazyComponent } from "@kodama/ui";
import { CoveredContext, IS_FRAMED } from "@kodama/ui/browser";
import { type RefObject, Suspense, useContext, useEffect, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { useChat } from "../../../chat/context";
import { uploadsOf } from "../../attachments/plugin";
import { parseDraftKey } from "../../drafts/draftKey";
import { notifyDiscarded } from "../../drafts/notifyDiscarded";
import type { RecorderOutcome } from "../../voice/VoiceRecorder";
import { takeRecordingRequest } from "./recordingRequest";
import { useHasJoinedCall } from "./useHasJoinedCall";
import { VoiceButton } from "./VoiceButton";

const VoiceRecorder = lazyComponent(() => import("../../voice/VoiceRecorder"));

interface Composer {
  readonly draftKey: string;
  readonly form: RefObject<HTMLFormElement | null>;
  readonly input: RefObject<{ focus(): void } | null>;
  /** Sends the draft, which then includes the recording. */
  readonly submit: () => void;
  readonly showError: (text: string | null) => void;
}

/**
 * Adds voice messages to a composer. A finished recording is a file of the draft, so it is stored,
 * uploaded and sent like any other, also if the user has left the conversation.
 */
export function useVoiceMessage(composer: Composer) {
  const { draftKey, form, input, showError } = composer;
  const chat = useChat();
  const isCovered = useContext(CoveredContext);
  const [state, setState] = useState<"idle" | "recording" | "sending">("idle");
  const [stopped, setStopped] = useState<File>();
  const latest = useRef(composer);
  latest.current = composer;
  useEffect(() => {
    if (takeRecordingRequest(chat, draftKey)) {
      setState("recording");
    }
  }, [chat, draftKey]);
  useEffect(() => {
    if (state === "recording") {
      // Slow mode disables the button.
      (form.current?.querySelector<HTMLElement>("[type=submit]:enabled") ?? input.current)?.focus();
    }
  }, [state, form, input]);

  const hasJoinedCall = useHasJoinedCall(state === "recording");

  const attach = (file: File) => {
    // The limit must not drop a recording. The composer refuses to send too many files.
    uploadsOf(chat).add(draftKey, parseDraftKey(draftKey).roomId, [file], Number.POSITIVE_INFINITY);
  };
  const keep = (file: File) => {
    attach(file);
    setState("idle");
  };
  const offerRestore = (file: File) => notifyDiscarded(chat, "voice.discarded", () => attach(file));
  const onEnd = ({ file, notice }: RecorderOutcome) => {
    if (!file) {
      setState("idle");
      showError(notice ?? null);
    } else if (notice) {
      keep(file);
      chat.notify(notice);
    } else if (state === "sending") {
      flushSync(() => keep(file));
      latest.current.submit();
    } else {
      keep(file);
      setStopped(file);
      return;
    }
    if (hasKeyboard() && form.current?.contains(document.activeElement)) {
      input.current?.focus();
    }
  };
  const start = () => {
    showError(null);
    setState("recording");
  };
  return {
    isRecording: state !== "idle",
    /** The recording that the user has stopped in order to listen to it. */
    stopped,
    /** Offers Undo for a discarded recording. */
    offerRestore,
    /** Ends the recording, and then sends the draft. */
    send: () => setState("sending"),
    voiceButtonSlot: state === "idle" && !IS_FRAMED && <VoiceButton onClick={start} />,
    recorderSlot: state !== "idle" && (
      <Suspense>
        <VoiceRecorder
          stopAs={
            state === "sending" ? "stopped" : isCovered || hasJoinedCall ? "interrupted" : undefined
          }
          onEnd={onEnd}
          onClose={(discarded) => {
            onEnd({});
            if (discarded) {
              offerRestore(discarded);
            }
          }}
        />
      </Suspense>
    ),
  };
}
