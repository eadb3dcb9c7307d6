import type { User } from "@kodama/client";
import { type ReactNode, Suspense, useEffect, useState } from "react";
import { useChat, useChatState, useIsGuest } from "../../chat/context";
import { useT } from "../../i18n/i18n";
import { Button } from "../../ui/Button";
import { lazyComponent } from "../../ui/lazy";
import { Mascot } from "../../ui/Mascot";

const BrowseChannelsDialog = lazyComponent(() => import("./BrowseChannelsDialog"));
const CreateRoomDialog = lazyComponent(() => import("./CreateRoomDialog"));

/**
 * The empty state when no conversation is open, with next steps. `onlyUserSlot` is for the first
 * user on a new server.
 */
export function Welcome({ onlyUserSlot }: { readonly onlyUserSlot: ReactNode }) {
  const t = useT();
  const isGuest = useIsGuest();
  const hasRooms = useChatState((state) => state.rooms.size > 0);
  const ready = useChatState((state) => state.roomsStatus === "ready");
  const alone = useIsOnlyUser(ready && !hasRooms && !isGuest);
  const [opened, setOpened] = useState<"channel" | "direct" | "browse" | null>(null);
  if (hasRooms) {
    return <Greeting title={t("room.select")} hint={t("room.select.hint")} />;
  }
  if (!ready) {
    return null;
  }
  if (isGuest) {
    return <Greeting title={t("app.tagline")} hint={t("welcome.guest")} />;
  }
  return (
    <Greeting title={t("app.tagline")} hint={t(alone ? "welcome.alone" : "welcome.hint")}>
      {alone && <div className="mt-6">{onlyUserSlot}</div>}
      <div className="mt-4 flex flex-wrap justify-center gap-1.5">
        {!alone && (
          <>
            <Button kind="quiet" onClick={() => setOpened("browse")}>
              {t("sidebar.browse")}
            </Button>
            <Button kind="quiet" onClick={() => setOpened("direct")}>
              {t("sidebar.directs.add")}
            </Button>
          </>
        )}
        <Button kind="quiet" onClick={() => setOpened("channel")}>
          {t("sidebar.new.channel")}
        </Button>
      </div>
      <Suspense>
        {opened === "browse" ? (
          <BrowseChannelsDialog
            onCreate={() => setOpened("channel")}
            onClose={() => setOpened(null)}
          />
        ) : (
          opened && <CreateRoomDialog kind={opened} onClose={() => setOpened(null)} />
        )}
      </Suspense>
    </Greeting>
  );
}

function Greeting({
  title,
  hint,
  children,
}: {
  readonly title: string;
  readonly hint: string;
  readonly children?: ReactNode;
}) {
  return (
    <div className="m-auto flex w-full max-w-[36rem] flex-col items-center px-5 py-6 text-center">
      <Mascot className="h-auto w-50 max-w-[70%]" />
      <h2 className="mt-1 text-xl font-bold md:text-3xl md:leading-snug">{title}</h2>
      <p className="phrases mt-2 text-body leading-relaxed text-ink-soft">{hint}</p>
      {children}
    </div>
  );
}

/** Whether the user is the only one on this server. False until known. */
function useIsOnlyUser(requested: boolean): boolean {
  const { api } = useChat().client;
  const [users, setUsers] = useState<readonly User[]>([]);
  useEffect(() => {
    if (requested) {
      api.findUsers("", { limit: 2 }).then(setUsers, () => undefined);
    }
  }, [api, requested]);
  return users.length === 1;
}
