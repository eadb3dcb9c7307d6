import type { RequestInput, RequestKind } from "@kodama/client";
import { ErrorNotice, Field, SegmentedControl } from "@kodama/ui";
import { deviceTimeZone, fieldsOf, resolveTime, useT } from "@kodama/ui/i18n";
import { FormDialog, useLoad } from "@kodama/ui/requests";
import { type ReactNode, useContext, useState } from "react";
import type { Chat } from "../../chat/chat";
import { useChat } from "../../chat/context";
import { ExtensionsContext } from "../../chat/extensions";
import { AssigneePicker, canBeAssigned } from "./AssigneePicker";

/** The server's limit. */
const MAX_ASSIGNEES = 50;
const KINDS = ["task", "approval"] as const;

interface Props {
  readonly roomId: string;
  readonly kind: RequestKind;
  /** Whether the user can choose the other kind. */
  readonly canSwitch?: boolean;
  /** The request that is being changed. Without it, the form is filled in from `source`. */
  readonly current: RequestInput | undefined;
  readonly source: {
    readonly text: string;
    readonly mentionedIds: readonly string[];
    /** When the text was written, which decides what "tomorrow" means. */
    readonly timestamp?: string;
  };
  /** Returns the dialog's title and the label of its submit button. */
  readonly textsOf: (kind: RequestKind) => { readonly title: string; readonly action: string };
  readonly onSubmit: (request: RequestInput) => Promise<unknown>;
  readonly onClose: () => void;
  readonly children?: ReactNode;
}

/** The dialog that asks for the assignees and the due date of a task or an approval. */
export function RequestForm(props: Props) {
  const { findDue } = useContext(ExtensionsContext);
  const [{ text, timestamp }] = useState(props.source);
  const due = useLoad(
    async () => findDue?.(text, new Date(timestamp ?? Date.now())),
    [findDue, text, timestamp],
    { enabled: !!findDue && !props.current, refresh: false },
  );
  // The form works without a suggestion, but one must not arrive after the user has seen the fields.
  const [isReady, setReady] = useState(false);
  if (!isReady && !due.loading) {
    setReady(true);
  }
  return isReady && <Form {...props} due={props.current ?? due.value ?? {}} />;
}

/** Returns the mentioned members. Without any, a task is the user's own, and an approval the peer's. */
function suggestAssignees({ store }: Chat, { roomId, source }: Props, kind: RequestKind) {
  const { self, rooms, members, users } = store.getState();
  const list = members.get(roomId);
  const isCandidate = (userId: string) => {
    const user = list?.byId.get(userId) ?? (list?.complete ? undefined : users.get(userId));
    return !!user && canBeAssigned(user) && (kind === "task" || userId !== self.userId);
  };
  const mentioned = [...new Set(source.mentionedIds)].filter(isCandidate);
  const peerId = rooms.get(roomId)?.peer?.userId ?? "";
  const fallback = kind === "task" ? [self.userId] : [peerId].filter(isCandidate);
  return mentioned.length > 0 ? mentioned : fallback;
}

function Form(props: Props & { readonly due: Pick<RequestInput, "dueDate" | "dueAt"> }) {
  const { current, due, children } = props;
  const t = useT();
  const chat = useChat();
  const zone = deviceTimeZone();
  const [kind, setKind] = useState(props.kind);
  const [picked, setPicked] = useState(current?.assigneeIds);
  const [needsAll, setNeedsAll] = useState(current?.kind === "task" && !!current.needsAll);
  const [initial] = useState(() =>
    due.dueAt ? fieldsOf(new Date(due.dueAt), zone) : { date: due.dueDate ?? "", time: "" },
  );
  const [fields, setFields] = useState(initial);
  const assigneeIds = picked ?? suggestAssignees(chat, props, kind);
  const asksForAll = kind === "task" && assigneeIds.length > 1;
  const isTooMany = assigneeIds.length > MAX_ASSIGNEES;
  const dueAt = fields === initial ? due.dueAt : resolveTime(fields, zone)?.at.toISOString();
  const lacksDate = fields.time !== "" && !dueAt;
  return (
    <FormDialog
      {...props.textsOf(kind)}
      hint={kind === "approval" ? t("approval.hint") : undefined}
      isValid={assigneeIds.length > 0 && !isTooMany && !lacksDate}
      isUnsaved={() => false}
      onSubmit={() =>
        props.onSubmit({
          kind,
          assigneeIds,
          ...(asksForAll && needsAll && { needsAll }),
          ...(dueAt ? { dueAt } : fields.date && { dueDate: fields.date }),
        })
      }
      onClose={props.onClose}
    >
      {children}
      {props.canSwitch && (
        <SegmentedControl
          compact
          label={t("request.kind")}
          value={kind}
          options={KINDS.map((value) => ({ value, label: t(`request.kind.${value}`) }))}
          onChange={setKind}
        />
      )}
      <AssigneePicker
        key={kind}
        roomId={props.roomId}
        label={t(`request.assignees.${kind}`)}
        chosen={assigneeIds}
        onChange={setPicked}
      />
      {isTooMany && <ErrorNotice>{t("request.tooMany", { max: MAX_ASSIGNEES })}</ErrorNotice>}
      {asksForAll && (
        <label className="flex min-h-6 items-center gap-2.5 px-2 text-sm max-md:min-h-11">
          <input
            type="checkbox"
            checked={needsAll}
            onChange={({ target }) => setNeedsAll(target.checked)}
            className="size-4 shrink-0 accent-(--ink)"
          />
          <span>{t("task.needsAll")}</span>
        </label>
      )}
      <div className="grid grid-cols-2 gap-x-3">
        <Field
          type="date"
          max="9999-12-31"
          label={t("request.dueDate")}
          value={fields.date}
          error={lacksDate ? t("request.dueDate.missing") : undefined}
          onChange={({ target }) =>
            setFields({ date: target.value, time: target.value && fields.time })
          }
        />
        <Field
          type="time"
          label={t("request.dueTime")}
          value={fields.time}
          onChange={({ target }) => setFields({ ...fields, time: target.value })}
        />
      </div>
    </FormDialog>
  );
}
