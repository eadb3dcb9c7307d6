import type { Message, MessageRequest, RequestAssignee, RequestStatus } from "@kodama/client";
import { Avatar, Button, cx, IconButton, Menu, MenuItem } from "@kodama/ui";
import { useDates, useT, useToday } from "@kodama/ui/i18n";
import { Ellipsis, ListTodo, Stamp, Trash2, UserRoundPen } from "lucide-react";
import { useState } from "react";
import { useChat, useChatState } from "../../../chat/context";
import { useName } from "../../../chat/store/names";
import { showMessageDialog } from "../../messages/dialogs/openDialog";
import { mayPost } from "../../messages/permissions";
import { DueLabel } from "../../tasks/DueLabel";
import { respond } from "../../tasks/responses";
import { assigneeOf, canRespond, isFinished } from "../../tasks/rules";
import { RemindButton, useOwnsRequest } from "./RemindButton";

/** More assignees are shown after a click. */
const LISTED = 5;

const STATUS_CLASSES: Record<RequestStatus, string> = {
  open: "text-ink-soft",
  done: "font-semibold text-accent-text",
  approved: "font-semibold text-accent-text",
  declined: "font-semibold text-danger",
  returned: "font-semibold text-warn-ink",
};

interface Props {
  readonly message: Message;
  readonly request: MessageRequest;
}

/** The task or approval of a message: its state, its assignees and the user's actions. */
export function RequestCard({ isReadOnly, ...props }: Props & { readonly isReadOnly: boolean }) {
  const { request } = props;
  const { kind, status, assignees } = request;
  const t = useT();
  const [showsAll, setShowsAll] = useState(false);
  const canFold = assignees.length > LISTED + 1;
  const Icon = kind === "task" ? ListTodo : Stamp;
  return (
    <fieldset
      aria-label={t(`request.kind.${kind}`)}
      className="min-w-0 space-y-1 rounded-lg border border-line bg-raise px-3 py-2 text-fine"
    >
      <p className="flex flex-wrap items-center gap-x-2">
        <Icon size={15} aria-hidden="true" className="shrink-0 text-ink-soft" />
        <span className="font-semibold">{t(`request.kind.${kind}`)}</span>
        <span className={cx("flex-auto", STATUS_CLASSES[status])}>
          {t(`request.status.${status}`)}
        </span>
        <DueLabel request={request} />
      </p>
      <ul aria-label={t(`request.assignees.${kind}`)}>
        {(canFold && !showsAll ? assignees.slice(0, LISTED) : assignees).map((assignee) => (
          <Assignee key={assignee.userId} assignee={assignee} request={request} />
        ))}
      </ul>
      {canFold && (
        <Button
          kind="quiet"
          size="small"
          aria-expanded={showsAll}
          onClick={() => setShowsAll(!showsAll)}
        >
          {t("request.showAll", { count: assignees.length })}
        </Button>
      )}
      <Remarks {...props} />
      {!isReadOnly && <Actions {...props} />}
    </fieldset>
  );
}

function Assignee({
  assignee: { userId, status, respondedAt },
  request,
}: Pick<Props, "request"> & { readonly assignee: RequestAssignee }) {
  const t = useT();
  const dates = useDates();
  const today = useToday();
  const name = useName(userId);
  return (
    <li className="flex min-h-7 items-center gap-2">
      <Avatar id={userId} name={name} size="tiny" />
      <bdi translate="no" className="me-auto truncate">
        {name}
      </bdi>
      {!(status === "open" && isFinished(request)) && (
        <span className={cx("shrink-0", STATUS_CLASSES[status])}>
          {t(`request.response.${status}`)}
        </span>
      )}
      {respondedAt && (
        <time
          dateTime={respondedAt}
          title={dates.full(new Date(respondedAt))}
          className="tabular shrink-0 text-xs text-ink-soft"
        >
          {dates.brief(new Date(respondedAt), today)}
        </time>
      )}
    </li>
  );
}

/** Who made the request if the author did not, and what it takes to finish it. */
function Remarks({ message, request }: Props) {
  const t = useT();
  const { kind, status, requesterId, assignees, needsAll } = request;
  const name = useName(requesterId);
  const isShared = kind === "task" && status === "open" && assignees.length > 1;
  const remarks = [
    requesterId !== message.userId && t("task.assignedBy", { name }),
    isShared && t(needsAll ? "task.needsAll" : "task.needsOne"),
    status === "returned" && t("request.returned.hint", { name }),
  ].filter(Boolean);
  return remarks.length > 0 && <p className="text-xs text-ink-soft">{remarks.join(" · ")}</p>;
}

function Actions({ message, request }: Props) {
  const t = useT();
  const chat = useChat();
  const selfId = chat.client.userId;
  const { kind, status, assignees } = request;
  const owns = useOwnsRequest(message);
  const mayAssign = useChatState(({ rooms }) => {
    const room = rooms.get(message.roomId);
    return !!room && mayPost(room);
  });
  const isOpen = !isFinished(request);
  const mustRespond = canRespond(request, selfId);
  const hasDone = assigneeOf(request, selfId)?.status === "done";
  const isUndecided = assignees.every((one) => one.status === "open");
  const canChange =
    kind === "task"
      ? mayAssign
      : message.userId === selfId && (status === "returned" || isUndecided);
  const canRemove = owns && (kind === "task" || isOpen);
  const canRemind =
    owns && isOpen && assignees.some((one) => one.status === "open" && one.userId !== selfId);
  const change = () => showMessageDialog("request", message);
  return (
    <div className="flex flex-wrap items-center gap-1.5 empty:hidden">
      {kind === "task" && (mustRespond || hasDone) && (
        <Button
          kind={hasDone ? "plain" : "primary"}
          size="small"
          // A double click must not reopen the task.
          onClick={({ detail }) => detail < 2 && respond(chat, message, hasDone ? "open" : "done")}
        >
          {t(hasDone ? "task.reopen" : "task.complete")}
        </Button>
      )}
      {kind === "approval" &&
        mustRespond &&
        (["approve", "decline"] as const).map((action) => (
          <Button
            key={action}
            kind={action === "approve" ? "primary" : "plain"}
            size="small"
            aria-haspopup="dialog"
            onClick={() => showMessageDialog(action, message)}
          >
            {t(`approval.${action}`)}
          </Button>
        ))}
      {canChange && status === "returned" && (
        <Button size="small" aria-haspopup="dialog" onClick={change}>
          {t("request.reassign")}
        </Button>
      )}
      {canRemind && <RemindButton message={message} />}
      {(canChange || canRemove) && (
        <Menu
          trigger={
            <IconButton
              label={t(`request.options.${kind}`)}
              className="-me-1.5 ms-auto md:size-7.5!"
            >
              <Ellipsis size={17} aria-hidden="true" />
            </IconButton>
          }
        >
          {canChange && (
            <MenuItem icon={<UserRoundPen size={17} aria-hidden="true" />} onSelect={change}>
              {t("request.change")}
            </MenuItem>
          )}
          {canRemove && (
            <MenuItem
              icon={<Trash2 size={17} aria-hidden="true" />}
              danger
              onSelect={() => showMessageDialog("removeRequest", message)}
            >
              {t(`request.remove.${kind}`)}
            </MenuItem>
          )}
        </Menu>
      )}
    </div>
  );
}
