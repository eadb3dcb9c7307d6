import { useChat, useName } from "@kodama/chat";
import { useT } from "@kodama/ui/i18n";
import { Maximize, Minimize } from "lucide-react";
import { useRef, useSyncExternalStore } from "react";
import { restoreFocus } from "../focus";
import { StreamVideo } from "./StreamVideo";

/** Safari on the iPhone shows only a video element in full screen, with this method. */
interface WebKitVideo extends HTMLVideoElement {
  webkitEnterFullscreen?(): void;
}

function subscribe(listener: () => void): () => void {
  document.addEventListener("fullscreenchange", listener);
  return () => document.removeEventListener("fullscreenchange", listener);
}

/** Another participant's screen, with a button for full screen. */
export function SharedScreen({
  userId,
  stream,
}: {
  readonly userId: string;
  readonly stream: MediaStream;
}) {
  const t = useT();
  const chat = useChat();
  const name = useName(userId);
  const figure = useRef<HTMLElement>(null);
  const isFull = useSyncExternalStore(
    subscribe,
    () => figure.current !== null && document.fullscreenElement === figure.current,
  );
  const toggle = () => {
    if (isFull) {
      return document.exitFullscreen();
    }
    return document.fullscreenEnabled
      ? figure.current?.requestFullscreen()
      : figure.current?.querySelector<WebKitVideo>("video")?.webkitEnterFullscreen?.();
  };
  const label = t(isFull ? "call.screen.exit" : "call.screen.full");
  const Icon = isFull ? Minimize : Maximize;
  return (
    <figure
      ref={figure}
      className="relative min-h-0 min-w-0 flex-1 overflow-hidden rounded-lg bg-black text-white md:max-w-[75dvh]"
    >
      <StreamVideo stream={stream} />
      <button
        ref={restoreFocus}
        type="button"
        aria-label={label}
        title={label}
        onClick={() => void chat.attempt(toggle)}
        className="absolute inset-e-1.5 bottom-1.5 flex size-11 items-center justify-center rounded-lg bg-black/70 -outline-offset-4 outline-white hover:bg-black md:size-9"
      >
        <Icon size={18} aria-hidden="true" />
      </button>
      <figcaption className="absolute bottom-1.5 inset-s-1.5 max-w-2/3 truncate rounded-md bg-black/70 px-2 py-0.5 text-xs font-medium">
        {t("call.screen.of", { name })}
      </figcaption>
    </figure>
  );
}
