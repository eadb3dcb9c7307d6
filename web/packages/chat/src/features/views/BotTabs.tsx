import type { BotHome, BotTab, Room } from "@kodama/client";
import { Empty, Loading, lazyComponent } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useLoad } from "@kodama/ui/requests";
import { Suspense, useEffect, useLayoutEffect, useState } from "react";
import { useChat } from "../../chat/context";
import { perChat } from "../../chat/perChat";
import { useReloadOnChange } from "./useReloadOnChange";

const HomeView = lazyComponent(() => import("./HomeView"));

/** The last visit to each bot, so that the next one starts without a delay. */
const visitsOf = perChat(() => new Map<string, { readonly home: BotHome; readonly tab: BotTab }>());

/** The part of the conversation that the bot's tabs replace. */
export type HiddenPart = "all" | "composer" | undefined;

/** The tabs of the direct conversation with a bot, and its Home tab while that is selected. */
export default function BotTabs({
  room,
  botId,
  seq,
  onHide,
}: {
  readonly room: Room;
  readonly botId: string;
  /** The linked message, which selects the Messages tab. */
  readonly seq: number | undefined;
  readonly onHide: (part: HiddenPart) => void;
}) {
  const t = useT();
  const chat = useChat();
  const { api } = chat.client;
  const visits = visitsOf(chat);
  const loaded = useLoad((signal) => api.views.home(botId, { signal }), [api, botId], {
    refresh: false,
  });
  useReloadOnChange("home", loaded);
  const home = loaded.value ?? visits.get(botId)?.home;

  const [tab, setTab] = useState(room.unread > 0 ? "messages" : visits.get(botId)?.tab);
  const [linked, setLinked] = useState<number>();
  if (seq !== linked) {
    setLinked(seq);
    setTab(seq === undefined ? tab : "messages");
  } else if (home && !tab) {
    setTab(home.homeTab ? "home" : "messages");
  }
  // Messages that exist stay reachable, or they could never be marked as read.
  const hasMessagesTab = !home?.messagesTabHidden || room.lastSeq > 0;
  const shown = home && (!home.homeTab ? "messages" : hasMessagesTab ? tab : "home");
  const isReadOnly = home?.messagesTabHidden || home?.messagesTabReadOnly;
  const hidden = shown === "home" ? "all" : isReadOnly ? "composer" : undefined;

  useLayoutEffect(() => onHide(hidden), [onHide, hidden]);
  useEffect(() => {
    if (home && shown) {
      visits.set(botId, { home, tab: shown });
    }
  }, [visits, botId, home, shown]);
  useLoad(async () => shown && api.views.openTab(botId, shown), [api, botId, shown], {
    refresh: false,
  });

  const tabSlot = (value: BotTab, label: string) => (
    <button
      type="button"
      aria-current={value === shown}
      onClick={() => setTab(value)}
      className="-mb-px min-h-11 border-b-2 border-transparent px-3 text-sm font-semibold text-ink-faint outline-offset-[-2px] hover:text-ink aria-[current=true]:border-ink aria-[current=true]:text-ink md:min-h-9"
    >
      {label}
    </button>
  );
  const hasUnread = shown === "home" && room.unread > 0;
  return (
    <>
      {home?.homeTab && hasMessagesTab && (
        <nav
          aria-label={t("views.tabs")}
          className="flex shrink-0 border-b border-line px-2.5 print:hidden"
        >
          {tabSlot("home", t("views.home"))}
          {tabSlot(
            "messages",
            hasUnread ? t("views.messages.unread", { number: room.unread }) : t("views.messages"),
          )}
        </nav>
      )}
      {shown === "home" && (
        <section
          // biome-ignore lint/a11y/noNoninteractiveTabindex: arrow keys must scroll a view without controls
          tabIndex={0}
          aria-label={t("views.home")}
          className="quiet-scroll relative min-h-0 flex-1 overflow-y-auto outline-offset-[-2px]"
        >
          <Suspense fallback={<Loading />}>
            {home?.view ? (
              <HomeView view={home.view} />
            ) : (
              <Empty title={t("views.home.empty")} hint={t("views.home.empty.hint")} />
            )}
          </Suspense>
        </section>
      )}
      {hidden === "composer" && (
        <p className="phrases order-last mx-3 mb-3 rounded-xl bg-wash px-4 py-3 text-center text-sm text-ink-soft md:mx-5">
          {t("views.readOnly")}
        </p>
      )}
    </>
  );
}
