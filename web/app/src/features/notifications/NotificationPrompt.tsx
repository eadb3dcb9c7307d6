import { useChat } from "@kodama/chat";
import { Button, hasKeyboard, IconButton } from "@kodama/ui";
import { readStorage, writeStorage } from "@kodama/ui/browser";
import { useLanguage, useT } from "@kodama/ui/i18n";
import { useAction } from "@kodama/ui/requests";
import { Bell, X } from "lucide-react";
import { useState } from "react";
import { enablePush } from "./push";
import { usePushState } from "./usePushState";

const PROMPTED_KEY = "kodama.push-offered";

/**
 * Offers push notifications once per device. The browser's permission prompt appears only if the
 * user accepts.
 */
export function NotificationPrompt() {
  const t = useT();
  const { api, userId } = useChat().client;
  const language = useLanguage((state) => state.language);
  const state = usePushState(userId).value;
  const [isAnswered, setAnswered] = useState(() => readStorage(PROMPTED_KEY) !== null);
  const turning = useAction();
  const answer = () => {
    writeStorage(PROMPTED_KEY, "yes");
    setAnswered(true);
  };
  if (isAnswered || state !== "off") {
    return null;
  }
  const text = t(hasKeyboard() ? "notify.offer" : "notify.offer.phone");
  return (
    <section
      aria-label={text}
      className="mt-1 grid grid-cols-[auto_minmax(0,1fr)_auto_auto] items-center gap-x-2 rounded-xl bg-wash py-1.5 pe-1 ps-2.5 leading-snug md:grid-cols-[auto_minmax(0,1fr)_auto] md:gap-y-1 md:pb-2.5"
    >
      <Bell size={17} strokeWidth={1.75} aria-hidden="true" className="text-ink-faint" />
      <p className="phrases text-fine">{turning.error ?? text}</p>
      <Button
        kind="primary"
        busy={turning.busy}
        size="small"
        className="md:order-last md:col-start-2 md:justify-self-start"
        onClick={() =>
          void turning.run(async () => {
            await enablePush(api, userId, language);
            answer();
          })
        }
      >
        {t("notify.turnOn")}
      </Button>
      <IconButton label={t("notify.later")} onClick={answer} className="md:size-7">
        <X size={16} aria-hidden="true" />
      </IconButton>
    </section>
  );
}
