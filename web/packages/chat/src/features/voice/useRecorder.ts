import { onPageLeave, useStableCallback } from "@kodama/ui/browser";
import { useEffect, useRef, useState } from "react";
import { captureProblem } from "../calls/media/devices";
import { pausePlayers } from "./exclusivePlayback";
import { type Recording, startRecording, supportedFormat } from "./recording";

export const MAX_MINUTES = 15;
/** A shorter recording is the result of a double click or a held key. */
const MIN_DURATION_MS = 500;

/** Why a recording ended. `interrupted` covers everything that the user did not ask for. */
export type StopReason = "stopped" | "discarded" | "interrupted" | "limit";

export type RecorderProblem = "insecure" | "unsupported" | "denied" | "missing" | "busy" | "short";

export type RecorderResult =
  | { readonly kind: "recorded"; readonly file: File; readonly reason: StopReason }
  /** Has a file if the recording was long enough to be restored. */
  | { readonly kind: "discarded"; readonly file?: File }
  | { readonly kind: "failed"; readonly problem: RecorderProblem };

/**
 * Records while the component is mounted and the page is visible. Calls `onEnd` once, also after
 * the component has unmounted, unless it unmounts before the microphone has opened.
 */
export function useRecorder(onEnd: (result: RecorderResult) => void) {
  const [active, setActive] = useState<{ stream: MediaStream; startedAt: number }>();
  const stop = useRef<(reason: StopReason) => void>(undefined);
  const end = useStableCallback(onEnd);
  useEffect(() => {
    const format = supportedFormat();
    if (!navigator.mediaDevices || !format) {
      end({ kind: "failed", problem: isSecureContext ? "unsupported" : "insecure" });
      return undefined;
    }
    if (document.visibilityState === "hidden") {
      end({ kind: "discarded" }); // The user has left while this code was loading.
      return undefined;
    }
    let recording: Recording | undefined;
    let reason: StopReason | undefined;
    let limit: ReturnType<typeof setTimeout> | undefined;
    const halt = (why: StopReason) => {
      reason ??= why;
      recording?.stop();
    };
    stop.current = (why) => {
      if (!recording && !reason) {
        end(why === "stopped" ? { kind: "failed", problem: "short" } : { kind: "discarded" });
      }
      halt(why);
    };
    const run = async (started: Recording) => {
      if (reason) {
        started.stop(); // The user has answered the permission prompt too late.
        return;
      }
      recording = started;
      const startedAt = performance.now();
      setActive({ stream: started.stream, startedAt });
      limit = setTimeout(() => halt("limit"), MAX_MINUTES * 60_000);
      const file = await started.file;
      const isShort = file.size === 0 || performance.now() - startedAt < MIN_DURATION_MS;
      end(
        reason === "discarded"
          ? { kind: "discarded", ...(!isShort && { file }) }
          : isShort
            ? { kind: "failed", problem: "short" }
            : { kind: "recorded", file, reason: reason ?? "interrupted" },
      );
    };
    pausePlayers();
    startRecording(format).then(run, (error) => {
      if (!reason) {
        end({ kind: "failed", problem: captureProblem("microphone", error)?.reason ?? "busy" });
      }
    });
    // A phone may end a page in the background, and the recording with it.
    const unsubscribe = onPageLeave(() => stop.current?.("interrupted"));
    return () => {
      unsubscribe();
      clearTimeout(limit);
      halt("interrupted");
    };
  }, []);
  return { active, stop };
}
