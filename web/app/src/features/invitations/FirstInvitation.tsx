import type { KodamaApi } from "@kodama/client";
import { Button } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { LoadStatus, useLoad } from "@kodama/ui/requests";
import { useState } from "react";
import { InvitationLink } from "./InvitationLink";
import { createInvitation } from "./invitations";

/** Creates the team's first room, as its default channel, and an invitation to it. */
export default function FirstInvitation({
  api,
  heading,
  onDone,
}: {
  readonly api: KodamaApi;
  /** Whether to render a heading, for pages that have none. */
  readonly heading?: boolean;
  readonly onDone: () => void;
}) {
  const t = useT();
  const [name] = useState(t("onboarding.room"));
  const loaded = useLoad(
    async (signal) => {
      // An earlier attempt may already have created the room.
      const { rooms } = await api.rooms();
      signal.throwIfAborted();
      const { roomId, roomType } =
        rooms.find((room) => room.name === name) ??
        (await api.createRoom({ roomType: "channel", name, membersManage: true }));
      if (roomType === "channel" && (await api.admin.rooms.defaultChannels()).length === 0) {
        await api.admin.rooms.setDefaultChannels([roomId]);
      }
      return createInvitation(api, { roomIds: [roomId] });
    },
    [api, name],
    { refresh: false },
  );
  const created = loaded.value;
  if (created === undefined) {
    return <LoadStatus of={loaded} />;
  }
  return (
    <div className="space-y-4">
      <div>
        {heading && <h1 className="text-lg font-bold">{t("invite.send")}</h1>}
        <p className="phrases text-ink-soft">{t("invite.send.hint")}</p>
      </div>
      <InvitationLink invitation={created} />
      <div className="sticky bottom-0 -mb-3 border-t border-line bg-surface py-3">
        <Button kind="primary" onClick={onDone} className="w-full md:min-h-11">
          {t("onboarding.invite")}
        </Button>
      </div>
    </div>
  );
}
