import { useChat, useIsGuest, usePermission } from "@kodama/chat";
import { Button, lazyComponent } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useLoad } from "@kodama/ui/requests";
import { type ReactNode, Suspense, useState } from "react";
import { Greeting } from "./Greeting";

const BrowseChannelsDialog = lazyComponent(() => import("./BrowseChannelsDialog"));
const CreateRoomDialog = lazyComponent(() => import("./CreateRoomDialog"));

/** Greets a user who has no rooms. */
export default function FirstSteps({ onlyUserSlot }: { readonly onlyUserSlot: ReactNode }) {
  const t = useT();
  const mayCreateChannels = usePermission("create_channels");
  const isGuest = useIsGuest();
  const alone = useIsOnlyUser(!isGuest);
  const [opened, setOpened] = useState<"channel" | "direct" | "browse" | null>(null);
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
        {mayCreateChannels && (
          <Button kind="quiet" onClick={() => setOpened("channel")}>
            {t("sidebar.new.channel")}
          </Button>
        )}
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

/** Whether the user is the only one on this server. False until known. */
function useIsOnlyUser(requested: boolean): boolean {
  const { api } = useChat().client;
  const users = useLoad((signal) => api.findUsers("", { limit: 2, signal }), [api], {
    enabled: requested,
  });
  return users.value?.length === 1;
}
