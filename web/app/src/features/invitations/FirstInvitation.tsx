import type { KodamaApi } from "@kodama/client";
import { useCallback, useEffect, useRef, useState } from "react";
import { useT } from "../../i18n/i18n";
import { useAction } from "../../requests/useAction";
import { Button } from "../../ui/Button";
import { ErrorNotice } from "../../ui/Notice";
import { Spinner } from "../../ui/Spinner";
import { InvitationLink } from "./InvitationLink";
import { createInvitation, type ShareableInvitation } from "./invitations";

/** Creates the team's first room and an invitation to it. */
export default function FirstInvitation({
  api,
  heading,
  onDone,
}: {
  readonly api: KodamaApi;
  /** Whether to render a heading, for pages that have none. */
  readonly heading?: boolean;
  readonly onDone: (roomId: string) => void;
}) {
  const t = useT();
  const [created, setCreated] = useState<{
    readonly invitation: ShareableInvitation;
    readonly roomId: string;
  }>();
  const { run, error } = useAction();
  const started = useRef(false);
  const make = useCallback(
    () =>
      void run(async () => {
        const name = t("onboarding.room");
        // An earlier attempt may already have created the room.
        const { rooms } = await api.rooms();
        const { roomId } =
          rooms.find((room) => room.name === name) ??
          (await api.createRoom({ roomType: "channel", name }));
        setCreated({ invitation: await createInvitation(api, { roomIds: [roomId] }), roomId });
      }),
    [api, run, t],
  );
  useEffect(() => {
    if (!started.current) {
      started.current = true;
      make();
    }
  }, [make]);
  if (created === undefined) {
    return error === null ? (
      <div className="flex justify-center p-6">
        <Spinner label={t("app.loading")} />
      </div>
    ) : (
      <>
        <ErrorNotice>{error}</ErrorNotice>
        <Button onClick={make} className="mt-4 w-full">
          {t("app.retry")}
        </Button>
      </>
    );
  }
  return (
    <div className="space-y-6">
      <div>
        {heading && <h1 className="text-lg font-bold">{t("invite.send")}</h1>}
        <p className="phrases text-ink-soft">{t("invite.send.hint")}</p>
      </div>
      <InvitationLink invitation={created.invitation} />
      <Button kind="primary" onClick={() => onDone(created.roomId)} className="w-full md:min-h-11">
        {t("onboarding.toRoom")}
      </Button>
    </div>
  );
}
