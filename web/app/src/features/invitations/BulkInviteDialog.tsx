import { useChat } from "@kodama/chat";
import type { ListEncoding, UserListEntry, UserListPreview } from "@kodama/client";
import { Button, cx, Dialog, DialogActions, DialogBody, ErrorNotice } from "@kodama/ui";
import { useLanguage, useT } from "@kodama/ui/i18n";
import { ConfirmButton, useAction } from "@kodama/ui/requests";
import { useState } from "react";
import { downloadCsv } from "../../browser/csv";
import { ShownOnce } from "../../ui/ShownOnce";
import { BulkInviteReview, isRequested, NOT_REVIEWED } from "./BulkInviteReview";
import { EncodingSelect } from "./EncodingSelect";
import { inviteAll, type ManualInvitation } from "./inviteAll";
import { RoomPicker } from "./RoomPicker";

const MONTH_S = 30 * 86_400;

/** Invites all users in a CSV file, after previewing the result for each row. */
export default function BulkInviteDialog({ onClose }: { readonly onClose: () => void }) {
  const t = useT();
  const { api } = useChat().client;
  const { language } = useLanguage();
  const [file, setFile] = useState<File>();
  const [chosenEncoding, setChosenEncoding] = useState<ListEncoding>();
  const [preview, setPreview] = useState<UserListPreview>();
  const [roomIds, setRoomIds] = useState<readonly string[]>([]);
  const [review, setReview] = useState(NOT_REVIEWED);
  const [done, setDone] = useState<ReadonlySet<UserListEntry>>(new Set());
  const [manualInvitations, setManualInvitations] = useState<readonly ManualInvitation[]>([]);
  const [savedCount, setSavedCount] = useState(0);
  const hasUnsavedLinks = manualInvitations.length > savedCount;
  const working = useAction();
  const read = (list: File, encoding?: ListEncoding) => {
    void working.run(async () => {
      setFile(list);
      setChosenEncoding(encoding);
      setPreview(undefined);
      setReview(NOT_REVIEWED);
      setPreview(await api.admin.previewPeople(list, { encoding }));
    });
  };
  const users = preview?.people ?? [];
  const requested = users.filter((person) => isRequested(person, review));
  const left = requested.filter((person) => !done.has(person));
  const needsRoom = roomIds.length === 0 && left.some(({ guest }) => guest);
  const finished = requested.length > 0 && left.length === 0;
  const go = () =>
    void working.run(() =>
      inviteAll(api, left, { language, roomIds, expiresIn: MONTH_S }, (some, links) => {
        setDone((before) => new Set([...before, ...some]));
        setManualInvitations((before) => [...before, ...links]);
      }),
    );
  const saveLinks = () => {
    downloadCsv("kodama-invitations.csv", [
      [t("bulkInvite.name"), t("bulkInvite.email"), t("invite.link")],
      ...manualInvitations.map((manual) => [manual.name, manual.email, manual.url]),
    ]);
    setSavedCount(manualInvitations.length);
  };
  return (
    <Dialog
      open
      onClose={onClose}
      title={t(finished ? "bulkInvite.done" : "bulkInvite.title")}
      hint={finished ? undefined : t("bulkInvite.hint")}
    >
      {(hasUnsavedLinks || (working.busy && left.length > 0)) && <ShownOnce />}
      <DialogBody>
        {done.size === 0 && (
          <input
            type="file"
            accept=".csv,.txt,.tsv,text/csv,text/plain"
            aria-label={t("bulkInvite.file")}
            onChange={(event) => {
              const [chosen] = event.target.files ?? [];
              if (chosen) {
                read(chosen);
              }
            }}
            className="block w-full py-2 text-sm"
          />
        )}
        {working.error !== null && <ErrorNotice>{working.error}</ErrorNotice>}
        {file && done.size === 0 && (
          <EncodingSelect
            value={chosenEncoding}
            disabled={working.busy}
            onChange={(encoding) => read(file, encoding)}
          />
        )}
        {preview && <UserRows users={users} requested={new Set(requested)} done={done} />}
        {preview && done.size === 0 && (
          <>
            <BulkInviteReview users={users} review={review} onChange={setReview} />
            {review.guests && (
              <p className="phrases text-fine text-ink-soft">{t("invite.guest.rooms")}</p>
            )}
            <RoomPicker chosen={roomIds} onChange={setRoomIds} />
          </>
        )}
        {manualInvitations.length > 0 && (
          <div className="mt-3 space-y-2">
            <p className="phrases">{t("bulkInvite.handed", { count: manualInvitations.length })}</p>
            <Button kind="primary" onClick={saveLinks}>
              {t("bulkInvite.save")}
            </Button>
          </div>
        )}
      </DialogBody>
      <DialogActions>
        {hasUnsavedLinks ? (
          <ConfirmButton
            kind="plain"
            title={t("bulkInvite.unsaved")}
            hint={t("dialog.secret")}
            onConfirm={onClose}
          >
            {t("app.close")}
          </ConfirmButton>
        ) : (
          <Button onClick={onClose}>{t(done.size > 0 ? "app.close" : "app.cancel")}</Button>
        )}
        {left.length > 0 && (
          <Button kind="primary" busy={working.busy} disabled={needsRoom} onClick={go}>
            {t("bulkInvite.invite", { count: left.length })}
          </Button>
        )}
      </DialogActions>
    </Dialog>
  );
}

/** Lists each row with its planned or actual result. */
function UserRows({
  users,
  requested,
  done,
}: {
  readonly users: readonly UserListEntry[];
  readonly requested: ReadonlySet<UserListEntry>;
  readonly done: ReadonlySet<UserListEntry>;
}) {
  const t = useT();
  return (
    <ul className="quiet-scroll my-2 max-h-72 divide-y divide-line overflow-y-auto border-y border-line text-sm">
      {users.map((person) => (
        <li key={person.line} className="flex items-baseline gap-3 py-2">
          <span className="w-8 shrink-0 text-end text-fine text-ink-faint">{person.line}</span>
          <span translate="no" className="min-w-0 flex-1 wrap-anywhere">
            <bdi className="block font-semibold">{person.name}</bdi>
            {person.email !== undefined && <bdi className="text-ink-soft">{person.email}</bdi>}
            {person.unknownStatus !== undefined && (
              <bdi className="block text-ink-soft">{person.unknownStatus}</bdi>
            )}
          </span>
          <span
            className={cx(
              "shrink-0 text-fine",
              requested.has(person) ? "text-ink" : "text-ink-faint",
            )}
          >
            {t(
              person.leftOut === undefined || requested.has(person)
                ? done.has(person)
                  ? "bulkInvite.invited"
                  : person.guest
                    ? "bulkInvite.will.guest"
                    : "bulkInvite.will"
                : `bulkInvite.out.${person.leftOut}`,
            )}
          </span>
        </li>
      ))}
    </ul>
  );
}
