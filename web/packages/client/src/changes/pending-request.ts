import type {
  Message,
  MessageRequest,
  RequestAssignee,
  RequestInput,
  RequestStatus,
} from "../api/schemas.js";
import type { RequestAction } from "./types.js";

/** Predicts the server's result of an action on a task or an approval. Applying it twice is harmless. */
export function withRequestAction(
  message: Message,
  deed: RequestAction,
  selfId: string,
  now: string,
): Message {
  const { request, ...rest } = message;
  switch (deed.kind) {
    case "setRequest":
      return { ...rest, request: assign(request, deed.request, selfId) };
    case "removeRequest":
      return request ? rest : message;
    case "respondToRequest": {
      const { status } = deed.response;
      const own = request?.assignees.find(({ userId }) => userId === selfId);
      if (!request || !own || own.status === status) {
        return message;
      }
      const next = { userId: selfId, status, ...(status !== "open" && { respondedAt: now }) };
      const assignees = request.assignees.map((one) => (one === own ? next : one));
      return { ...rest, request: withStatus({ ...request, assignees }) };
    }
  }
}

/** An assignee who stays keeps the response. */
function assign(
  current: MessageRequest | undefined,
  input: RequestInput,
  selfId: string,
): MessageRequest {
  const { kind, assigneeIds, needsAll, dueDate, dueAt } = input;
  const assignees = [...new Set(assigneeIds)].map(
    (userId): RequestAssignee =>
      current?.assignees.find((one) => one.userId === userId && one.status !== "returned") ?? {
        userId,
        status: "open",
      },
  );
  return withStatus({
    ...{ kind, assignees, requesterId: current?.requesterId ?? selfId },
    ...((needsAll || kind === "approval") && { needsAll: true }),
    ...(dueDate && { dueDate }),
    ...(dueAt && { dueAt }),
  });
}

function withStatus(request: Omit<MessageRequest, "status">): MessageRequest {
  return { ...request, status: statusOf(request) };
}

function statusOf({ kind, assignees, needsAll }: Omit<MessageRequest, "status">): RequestStatus {
  const count = (status: RequestStatus) => assignees.filter((one) => one.status === status).length;
  const success = kind === "task" ? "done" : "approved";
  const needed = needsAll ? assignees.length : 1;
  if (count("declined") > 0) {
    return "declined";
  }
  if (count(success) >= needed) {
    return success;
  }
  return count(success) + count("open") >= needed ? "open" : "returned";
}
