import { Button, cx, IconButton } from "@kodama/ui";
import { contextOf, useRouteValue } from "@kodama/ui/browser";
import { isolateName, Sentence, useT } from "@kodama/ui/i18n";
import { Languages, LoaderCircle, X } from "lucide-react";
import { useStore } from "zustand";
import type { Chat } from "../../chat/chat";
import { useChat } from "../../chat/context";
import { modelErrorText } from "../model/modelErrorText";
import { TextButton } from "./TextButton";
import { isAboutOneMessage, queueOf } from "./TranslationQueue";
import { retryTranslations, translateRoom, translationsOf, without } from "./translations";

/** Below the messages: the host that translates the room, and the room's one error message. */
export default function TranslationNotice({
  roomId,
  host,
  isThread,
}: {
  readonly roomId: string;
  readonly host: string;
  readonly isThread: boolean;
}) {
  const t = useT();
  const chat = useChat();
  const store = translationsOf(chat);
  const isOn = useStore(store, ({ rooms }) => rooms.has(roomId));
  const failure = useStore(store, ({ failures }) => failures.get(roomId));
  const isBusy = useStore(queueOf(chat).busy, (rooms) => rooms.has(roomId));
  // An open thread can cover its room, so it shows the error for both.
  const hasThread = useRouteValue(
    (route) => (route.page === "room" ? route : contextOf(route))?.root !== undefined,
  );
  const Icon = isBusy ? LoaderCircle : Languages;
  return (
    <div className="mx-auto w-full max-w-column shrink-0 px-3 md:px-4 print:hidden">
      {failure !== undefined && (isThread || !hasThread) && (
        <div className="mt-1 flex items-center gap-1 rounded-xl bg-warn-soft py-1 pe-1 ps-3 text-sm text-warn-ink">
          <div className="flex min-w-0 flex-1 flex-wrap items-center gap-x-3 gap-y-1.5 py-1">
            <p role="alert">{t("translation.failed", { reason: modelErrorText(failure, t) })}</p>
            <Button size="small" onClick={() => retryTranslations(chat, roomId)}>
              {t("app.retry")}
            </Button>
          </div>
          {/* Any other error stays until the user tries again or stops translating. */}
          {(!isOn || isAboutOneMessage(failure)) && (
            <IconButton
              label={t("warning.dismiss")}
              onClick={() => dismissFailure(chat, roomId)}
              className="max-md:size-11"
            >
              <X size={16} aria-hidden="true" />
            </IconButton>
          )}
        </div>
      )}
      {isOn && (
        <p className="flex items-center gap-2 px-3 py-1.5 text-xs wrap-anywhere text-ink-soft">
          <Icon size={14} aria-hidden="true" className={cx("shrink-0", isBusy && "animate-spin")} />
          <Sentence text={t("translation.active", { host: isolateName(host) })} />
          <TextButton onClick={() => translateRoom(chat, roomId, false)}>
            {t("translation.stop")}
          </TextButton>
        </p>
      )}
    </div>
  );
}

/** Hides a room's error, and gives up the messages that the user has requested one by one. */
function dismissFailure(chat: Chat, roomId: string): void {
  translationsOf(chat).setState(({ choices, results, failures }) => ({
    choices: without(
      choices,
      (choice, id) => choice.roomId === roomId && choice.isOn && !results.has(id),
    ),
    failures: without(failures, (_, id) => id === roomId),
  }));
}
