import type { Message, MessageRequest, RequestAssignee } from "@kodama/client";

export type Due = Pick<MessageRequest, "dueDate" | "dueAt">;

export function isFinished({ status }: MessageRequest): boolean {
  return status !== "open" && status !== "returned";
}

export function assigneeOf(request: MessageRequest, userId: string): RequestAssignee | undefined {
  return request.assignees.find((assignee) => assignee.userId === userId);
}

/** Whether a task or an approval waits for this user's response. */
export function canRespond(request: MessageRequest, userId: string): boolean {
  return !isFinished(request) && assigneeOf(request, userId)?.status === "open";
}

/**
 * Whether the user must respond to a listed message, confirm it, or reassign it. The server lists a returned
 * request for its requester, or for the room's owner if the requester is gone.
 */
export function isOwed({ request, confirmations, userId }: Message, selfId: string): boolean {
  return request
    ? canRespond(request, selfId) ||
        (request.status === "returned" &&
          (request.requesterId === selfId || !assigneeOf(request, selfId)))
    : !!confirmations && !confirmations.mine && userId !== selfId;
}

/** Whether the user waits for the responses of others, and owes none. */
export function isAwaited(message: Message, selfId: string): boolean {
  const { request, confirmations, userId } = message;
  return request
    ? request.requesterId === selfId && !isFinished(request) && !isOwed(message, selfId)
    : !!confirmations && userId === selfId;
}

/** Whether the user can finish a message's task. */
export function canComplete({ request }: Message, selfId: string): boolean {
  return request?.kind === "task" && canRespond(request, selfId);
}

/** Returns the due time, or the local start of the due day, so that every time zone shows the same day. */
export function dueOf({ dueDate, dueAt }: { [K in keyof Due]?: string | undefined }) {
  const text = dueDate ? `${dueDate}T00:00` : dueAt;
  return text ? new Date(text) : undefined;
}

/** A due day ends at the user's own midnight. */
export function isOverdue(request: MessageRequest, now: Date): boolean {
  const today = new Date(now.getFullYear(), now.getMonth(), now.getDate());
  return !isFinished(request) && Number(dueOf(request)) < Number(request.dueDate ? today : now);
}
