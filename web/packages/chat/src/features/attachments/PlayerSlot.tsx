import type { Attachment } from "@kodama/client";
import { IconButton } from "@kodama/ui";
import { HiddenContext, useStableCallback } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { X } from "lucide-react";
import { useCallback, useContext, useEffect, useLayoutEffect, useRef } from "react";
import { createPortal } from "react-dom";
import { useStore } from "zustand";
import type { Chat } from "../../chat/chat";
import { useChat } from "../../chat/context";
import { PLAYERS } from "../voice/exclusivePlayback";
import { useFileLink } from "./fileLinks";
import { MediaPlayer } from "./MediaPlayer";
import { playerHeight } from "./playerSize";
import { type Player, playersOf } from "./players";

type PlayerProps = { readonly file: Attachment; readonly element: HTMLElement };

let lastKey = 0;

/**
 * The place of a player in a message. If it unmounts or is hidden during playback, the player floats
 * above the page until the message is shown again. Browsers do not pause an element that moves within one task.
 */
export default function PlayerSlot({ file }: { readonly file: Attachment }) {
  const chat = useChat();
  const slot = useRef<HTMLDivElement>(null);
  const create = useStableCallback(() => createPlayer(file));
  const createHolder = useStableCallback(() => holderOf(file));
  const isHidden = useContext(HiddenContext);
  useLayoutEffect(() => {
    if (isHidden) {
      slot.current?.replaceChildren(createHolder());
      return;
    }
    const players = playersOf(chat);
    const { all, floating } = players.getState();
    const player = floating?.fileId === file.fileId ? floating : create();
    players.setState(player === floating ? { floating: undefined } : { all: [...all, player] });
    slot.current?.replaceChildren(player.element);
    return () => {
      if (player.element.querySelector<HTMLMediaElement>("audio, video")?.paused === false) {
        remove(chat, players.getState().floating?.element);
        players.setState({ floating: player });
      } else {
        remove(chat, player.element);
      }
    };
  }, [chat, file.fileId, isHidden]);
  return <div ref={slot} />;
}

function holderOf(file: Attachment): HTMLElement {
  const element = document.createElement("div");
  // The list measures the row before the player has rendered.
  element.className = "empty:h-(--player-height)";
  element.style.setProperty("--player-height", `${playerHeight(file)}px`);
  return element;
}

function createPlayer(file: Attachment): Player {
  const element = holderOf(file);
  return {
    fileId: file.fileId,
    element,
    node: <MovablePlayer key={++lastKey} file={file} element={element} />,
  };
}

function remove(chat: Chat, element: HTMLElement | undefined): void {
  playersOf(chat).setState(({ all, floating }) => ({
    all: all.filter((player) => player.element !== element),
    floating: floating?.element === element ? undefined : floating,
  }));
}

function MovablePlayer({ file, element }: PlayerProps) {
  const isFloating = useStore(
    playersOf(useChat()),
    ({ floating }) => floating?.element === element,
  );
  const playerSlot = createPortal(<MediaPlayer file={file} />, element);
  return (
    <>
      {playerSlot}
      {isFloating && <FloatingPanel file={file} element={element} />}
    </>
  );
}

/** Closes when playback ends, when another file starts, or if the file has been deleted. */
function FloatingPanel({ file, element }: PlayerProps) {
  const t = useT();
  const chat = useChat();
  const [{ status }, renew] = useFileLink(file.fileId);
  const close = useCallback(() => remove(chat, element), [chat, element]);
  const adopt = useCallback((panel: HTMLElement | null) => panel?.append(element), [element]);
  // The row may have unmounted because its message was deleted.
  useEffect(() => void renew(), [renew]);
  useEffect(() => {
    if (status === "deleted") {
      close();
    }
    const onPlay = ({ target }: Event) =>
      target instanceof Element && target.matches(PLAYERS) && !element.contains(target) && close();
    element.addEventListener("ended", close, true);
    document.addEventListener("play", onPlay, true);
    return () => {
      element.removeEventListener("ended", close, true);
      document.removeEventListener("play", onPlay, true);
    };
  }, [element, status, close]);
  return (
    <section
      aria-label={t("file.playing")}
      className="fixed top-20 inset-e-3 z-30 flex max-w-[min(21rem,100vw-1.5rem)] items-start rounded-xl bg-raise p-1 shadow-lift print:hidden"
    >
      <div ref={adopt} className="min-w-0 [&_video]:max-h-36" />
      <IconButton label={t("file.stop")} onClick={close}>
        <X size={18} aria-hidden="true" />
      </IconButton>
    </section>
  );
}
