import { useChat, usePermission } from "@kodama/chat";
import {
  Button,
  Dialog,
  DialogActions,
  DialogBody,
  ErrorNotice,
  SegmentedControl,
} from "@kodama/ui";
import { useLanguage, useT } from "@kodama/ui/i18n";
import { useAction, useLoad } from "@kodama/ui/requests";
import { isEmailAddress } from "@kodama/ui/text";
import { useState } from "react";
import { DurationSelect } from "../../ui/DurationSelect";
import { ShownOnce } from "../../ui/ShownOnce";
import { MAX_ADDRESSES, parseAddresses } from "./emailAddresses";
import { InvitationLink } from "./InvitationLink";
import { createInvitation, type ShareableInvitation } from "./invitations";
import { PendingInvitations } from "./PendingInvitations";
import { RoomPicker } from "./RoomPicker";

const DAY_S = 86_400;
const GUEST_PERIODS_S = [1, 7, 30, 90, 180, 365].map((days) => days * DAY_S);
const DAYS = { "1": 1, "7": 7, "30": 30 } as const;
const USES = { "1": 1, "10": 10, any: undefined } as const;

/**
 * Creates an invitation with an expiry, a maximum number of uses and a set of rooms, then shows its
 * link.
 */
export default function InviteDialog({ onClose }: { readonly onClose: () => void }) {
  const t = useT();
  const mayInviteMembers = usePermission("invite_members");
  const mayInviteGuests = usePermission("invite_guests");
  const { api } = useChat().client;
  const [days, setDays] = useState<keyof typeof DAYS>("7");
  const [uses, setUses] = useState<keyof typeof USES>("any");
  const [roomIds, setRoomIds] = useState<readonly string[]>([]);
  const [role, setRole] = useState<"member" | "guest">(mayInviteMembers ? "member" : "guest");
  const [guestPeriodS, setGuestPeriodS] = useState(0);
  const [created, setCreated] = useState<ShareableInvitation>();
  // An invitation link also works if this request fails.
  const sendsMail = useLoad((signal) => api.server({ signal }), [api]).value?.email;
  const [typed, setTyped] = useState("");
  const [sent, setSent] = useState(0);
  const { language } = useLanguage();
  const creating = useAction();

  const emails = parseAddresses(typed);
  const wrong = emails.find((item) => !isEmailAddress(item));
  const expiresIn = DAYS[days] * DAY_S;
  const guest = role === "guest" && { guest: true, guestExpiresIn: guestPeriodS || undefined };
  const needsRoom = role === "guest" && roomIds.length === 0;
  const make = () =>
    void creating.run(async () => {
      if (emails.length === 0) {
        setCreated(await createInvitation(api, { expiresIn, uses: USES[uses], roomIds, ...guest }));
      } else {
        const invites = await api.sendInvites({ emails, language, roomIds, expiresIn, ...guest });
        setSent(invites.length);
      }
    });
  if (sent > 0) {
    return (
      <Dialog open onClose={onClose} title={t("invite.sent")}>
        <DialogBody>
          <p className="phrases">{t("invite.sent.hint", { count: sent })}</p>
        </DialogBody>
        <DialogActions>
          <Button kind="primary" onClick={onClose}>
            {t("app.close")}
          </Button>
        </DialogActions>
      </Dialog>
    );
  }
  if (created) {
    return (
      <Dialog open onClose={onClose} title={t("invite.send")} hint={t("invite.send.hint")}>
        <DialogBody>
          <ShownOnce />
          <InvitationLink invitation={created} />
        </DialogBody>
        <DialogActions>
          <Button kind="primary" onClick={onClose}>
            {t("app.close")}
          </Button>
        </DialogActions>
      </Dialog>
    );
  }
  return (
    <Dialog open onClose={onClose} title={t("invite.people")} hint={t("invite.people.hint")}>
      <DialogBody>
        {mayInviteMembers && mayInviteGuests && (
          <SegmentedControl
            label={t("invite.role")}
            value={role}
            options={[
              { value: "member", label: t("invite.role.member") },
              { value: "guest", label: t("guest") },
            ]}
            onChange={setRole}
          />
        )}
        {guest && (
          <>
            <p className="phrases pb-2 text-fine text-ink-faint">{t("guest.hint")}</p>
            <DurationSelect
              label={t("invite.guest.period")}
              hint={t("invite.guest.period.hint")}
              zeroLabel={t("invite.guest.unlimited")}
              presets={GUEST_PERIODS_S}
              value={guestPeriodS}
              onChange={setGuestPeriodS}
            />
          </>
        )}
        <SegmentedControl<keyof typeof DAYS>
          label={t("invite.days")}
          value={days}
          options={(["1", "7", "30"] as const).map((value) => ({
            value,
            label: t("invite.days.count", { count: DAYS[value] }),
          }))}
          onChange={setDays}
        />
        {emails.length === 0 && (
          <SegmentedControl<keyof typeof USES>
            label={t("invite.uses")}
            value={uses}
            options={[
              { value: "1", label: t("invite.uses.count", { count: 1 }) },
              { value: "10", label: t("invite.uses.count", { count: 10 }) },
              { value: "any", label: t("invite.uses.any") },
            ]}
            onChange={setUses}
          />
        )}
        {sendsMail && (
          <label className="block py-2">
            <span className="mb-1.5 block">{t("invite.emails")}</span>
            <textarea
              value={typed}
              rows={2}
              inputMode="email"
              autoCapitalize="none"
              spellCheck={false}
              onChange={(event) => setTyped(event.target.value)}
              placeholder={t("invite.emails.example")}
              className="w-full rounded-lg border border-edge bg-raise px-3 py-2 text-base"
            />
            {wrong !== undefined && (
              <span className="text-fine text-danger">
                {t("invite.emails.wrong", { text: wrong })}
              </span>
            )}
          </label>
        )}
        <RoomPicker chosen={roomIds} onChange={setRoomIds} />
        {needsRoom && (
          <p role="status" className="phrases text-fine text-ink-soft">
            {t("invite.guest.rooms")}
          </p>
        )}
        {creating.error !== null && <ErrorNotice>{creating.error}</ErrorNotice>}
        <PendingInvitations />
      </DialogBody>
      <DialogActions>
        <Button onClick={onClose}>{t("app.cancel")}</Button>
        <Button
          kind="primary"
          busy={creating.busy}
          disabled={needsRoom || wrong !== undefined || emails.length > MAX_ADDRESSES}
          onClick={make}
        >
          {emails.length === 0 ? t("invite.make") : t("invite.sendTo", { count: emails.length })}
        </Button>
      </DialogActions>
    </Dialog>
  );
}
