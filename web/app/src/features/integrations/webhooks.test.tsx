import { confirm, member, room, showInChat } from "@kodama/chat/testing";
import { type IncomingWebhook, type OutgoingWebhook, ProblemError } from "@kodama/client";
import { act, screen, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, onTestFinished, test, vi } from "vitest";

import { IncomingWebhooks } from "./incoming/IncomingWebhooks";
import { OutgoingWebhooks, OutgoingWebhooksNotice } from "./outgoing/OutgoingWebhooks";

const CREATED = { userId: "u1", createdAt: "2026-01-01T00:00:00.000Z" };
const CI: IncomingWebhook = { webhookId: "7", name: "CI", ...CREATED };
const ARCHIVE: OutgoingWebhook = {
  listenerId: "8",
  url: "https://archive.example/in",
  untold: 2,
  ...CREATED,
};

const listRoomAddresses = async () => ({ addresses: [{ addressId: "8" }] });

function show(api: object, Part: typeof OutgoingWebhooksNotice) {
  showInChat(<Part room={room()} />, api, { users: new Map([["u1", member("u1")]]) });
}

test("an admin without the permission can only delete webhooks", async () => {
  const api = { outgoingWebhooks: async () => [{ ...ARCHIVE, untold: 0, paused: "gone" }] };
  showInChat(<OutgoingWebhooks room={room()} />, api, {
    self: { ...member("ann"), permissions: [] },
  });
  expect(await screen.findByRole("button")).toHaveAccessibleName("Delete");
});

test("a new incoming webhook shows its URL once", async () => {
  const webhooks = vi.fn(async () => [CI, { ...CI, webhookId: "8", name: "Email" }]);

  const makeWebhook = vi.fn(async (_: string, name: string) => ({
    ...CI,
    webhookId: "9",
    name,
    url: "https://chat.example/hook",
    secret: "whsec_1",
  }));
  const endWebhook = vi.fn(async () => undefined);
  show({ webhooks, listRoomAddresses, makeWebhook, endWebhook }, IncomingWebhooks);
  await screen.findByText("CI");
  expect(screen.queryByText("Email")).toBeNull();

  await userEvent.click(screen.getByRole("button", { name: "Add an incoming webhook" }));
  const dialog = within(screen.getByRole("dialog"));
  await userEvent.type(dialog.getByLabelText("Webhook name"), "Alarms");
  await userEvent.type(dialog.getByLabelText("Button callback URL"), "https://ci.example/{Enter}");
  expect(await dialog.findByLabelText("Webhook URL")).toHaveValue("https://chat.example/hook");
  expect(dialog.getByLabelText("Signing secret")).toHaveValue("whsec_1");
  expect(makeWebhook).toHaveBeenCalledWith("r1", "Alarms", { url: "https://ci.example/" });
  await userEvent.keyboard("{Escape}");
  expect(dialog.getByRole("alert")).toHaveTextContent("shown only once");
  await userEvent.click(dialog.getAllByRole("button", { name: "Close" }).at(-1) as HTMLElement);
  expect(screen.getByText("Alarms")).toBeVisible();

  webhooks.mockResolvedValue([]);
  await userEvent.click(screen.getAllByRole("button", { name: "Delete" })[0] as HTMLElement);
  expect(endWebhook).not.toHaveBeenCalled();
  expect(screen.getByRole("dialog")).toHaveAccessibleName("Delete CI?");
  await confirm("Delete");
  expect(endWebhook).toHaveBeenCalledExactlyOnceWith("r1", "7");
  expect(screen.queryByText("CI")).toBeNull();
});

test("an outgoing webhook redelivers failed events", async () => {
  const outgoingWebhooks = vi.fn(async () => [ARCHIVE]);
  const retryFailedDeliveries = vi.fn(async () => undefined);
  show({ outgoingWebhooks, retryFailedDeliveries }, OutgoingWebhooks);
  await screen.findByText(ARCHIVE.url);
  expect(screen.getByText("2 messages could not be delivered.")).toBeVisible();

  outgoingWebhooks.mockResolvedValue([{ ...ARCHIVE, untold: 0 }]);
  await userEvent.click(screen.getByRole("button", { name: "Retry delivery" }));
  expect(retryFailedDeliveries).toHaveBeenCalledExactlyOnceWith("r1", "8");
  expect(screen.queryByText(/could not be delivered/)).toBeNull();
});

test.each([
  ["owner_lost_access", "Paused because its owner lost access."],
  ["gone", "Paused because the endpoint returned 410 Gone."],
])("an admin confirms an outgoing webhook that is paused as %s", async (paused, reason) => {
  const outgoingWebhooks = vi.fn(async (): Promise<OutgoingWebhook[]> => [{ ...ARCHIVE, paused }]);
  const confirmOutgoingWebhook = vi.fn(async () => undefined);
  show({ outgoingWebhooks, confirmOutgoingWebhook }, OutgoingWebhooks);
  await screen.findByText(reason);
  expect(screen.getByText(ARCHIVE.url)).toBeVisible();

  outgoingWebhooks.mockResolvedValue([ARCHIVE]);
  await userEvent.click(screen.getByRole("button", { name: "Confirm and resume" }));
  expect(confirmOutgoingWebhook).toHaveBeenCalledExactlyOnceWith("r1", "8");
  expect(screen.queryByText(reason)).toBeNull();
});

test("a member sees that the room has outgoing webhooks", async () => {
  const item = { listenerId: "8", ...CREATED };
  const integrations = async () => ({
    outgoingWebhooks: [item, item, { ...item, paused: "gone" }],
  });
  show({ integrations }, OutgoingWebhooksNotice);

  expect(await screen.findByText(/^2 outgoing webhooks send/)).toBeVisible();
  expect(screen.getByText(/^1 outgoing webhook is paused/)).toBeVisible();
  expect(screen.queryByRole("button")).toBeNull();
});

test("a failed delivery appears without a reload, and is explained", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const outgoingWebhooks = vi.fn(async (): Promise<OutgoingWebhook[]> => [ARCHIVE]);
  await act(async () => show({ outgoingWebhooks }, OutgoingWebhooks));

  outgoingWebhooks.mockResolvedValue([{ ...ARCHIVE, error: "500 no" }]);
  await act(() => vi.advanceTimersByTimeAsync(5000));
  expect(screen.getByRole("listitem")).toHaveTextContent("the receiver returned HTTP 500.no");
});

test.each([
  ["invalid_url", "must start with https://"],
  [undefined, "at most 10 outgoing webhooks"],
])("a rejection with the reason %s says what to change", async (reason, text) => {
  const problem = new ProblemError(422, "invalid", "at most 10 outgoing webhooks", undefined);
  const addOutgoingWebhook = () => Promise.reject(Object.assign(problem, { reason }));
  show({ outgoingWebhooks: async () => [], addOutgoingWebhook }, OutgoingWebhooks);
  await userEvent.click(await screen.findByRole("button", { name: "Add an outgoing webhook" }));
  await userEvent.type(screen.getByLabelText("Webhook URL"), "ftp://a{Enter}");
  expect(await screen.findByRole("alert")).toHaveTextContent(text);
});

test("a double click deletes a webhook once", async () => {
  const response = Promise.withResolvers<void>();
  const endWebhook = vi.fn(() => response.promise);
  show({ webhooks: async () => [CI], listRoomAddresses, endWebhook }, IncomingWebhooks);

  await userEvent.click(await screen.findByRole("button", { name: "Delete" }));
  await userEvent.dblClick(screen.getByRole("button", { name: "Delete" }));
  await act(async () => response.resolve());
  expect(endWebhook).toHaveBeenCalledExactlyOnceWith("r1", "7");
});
