import { type Chat, ChatProvider, createChatStore } from "@kodama/chat";
import { SELF } from "@kodama/chat/testing";
import { type ConnectionState, ProblemError } from "@kodama/client";
import { useLanguage } from "@kodama/ui/i18n";
import { act, fireEvent, render, screen } from "@testing-library/react";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { ConnectionBanner } from "./ConnectionBanner";

const ONLINE: ConnectionState = { status: "online", sessionId: "s", serverId: "x" };

function show() {
  const client = {
    reconnectNow: vi.fn(),
    start: vi.fn(),
    api: { server: vi.fn(() => new Promise(() => {})) },
  };
  const store = createChatStore({ userId: SELF, username: "self", displayName: "Self" });
  const chat = { client, store } as unknown as Chat;
  store.setState({ connection: ONLINE, wasOnline: true });
  render(
    <ChatProvider value={chat}>
      <ConnectionBanner />
    </ChatProvider>,
  );
  const become = (connection: ConnectionState) => act(() => store.setState({ connection }));
  const pass = (ms: number) => act(() => vi.advanceTimersByTime(ms));
  return { client, become, pass };
}

function waiting(inMs: number): ConnectionState & { readonly status: "waiting" } {
  return { status: "waiting", retryAtMs: Date.now() + inMs, closeCode: 1006, cause: "" };
}

beforeEach(() => {
  useLanguage.setState({ language: "en" });
  vi.useFakeTimers();
});

afterEach(() => {
  vi.useRealTimers();
});

describe("ConnectionBanner", () => {
  it("shows nothing while connected", () => {
    const { pass } = show();
    pass(10_000);
    expect(screen.queryByTestId("connection")).toBeNull();
    expect(screen.getByRole("status")).toBeEmptyDOMElement();
  });

  it("does not flash during a quick reconnect", () => {
    const { become, pass } = show();
    become({ status: "connecting", attempt: 1 });
    pass(500);
    become(ONLINE);
    pass(5_000);
    expect(screen.queryByTestId("connection")).toBeNull();
  });

  it("counts down and offers an immediate retry", () => {
    const { client, become, pass } = show();
    become(waiting(9_000));
    pass(1_000);
    expect(screen.getByTestId("connection")).toHaveTextContent("Retrying in 8 s");
    pass(3_000);
    expect(screen.getByTestId("connection")).toHaveTextContent("Retrying in 5 s");
    expect(screen.getByRole("status")).not.toHaveTextContent("Retrying");
    fireEvent.click(screen.getByRole("button", { name: "Connect now" }));
    expect(client.reconnectNow).toHaveBeenCalledOnce();
  });

  it("explains a refused network, also during the next attempt", async () => {
    const { client, become, pass } = show();
    client.api.server.mockRejectedValue(
      Object.assign(new ProblemError(403, "", "", undefined), { reason: "network_refused" }),
    );
    become(waiting(9_000));
    pass(1_000);
    expect(client.api.server, "no attempt has failed yet").not.toHaveBeenCalled();
    become({ status: "connecting", attempt: 1 });
    become(waiting(9_000));
    await act(async () => {});
    expect(screen.getByTestId("connection")).toHaveTextContent("VPN");
    become({ status: "connecting", attempt: 2 });
    expect(screen.getByRole("status")).toHaveTextContent("VPN");
  });

  it("announces the reconnect", () => {
    const { become, pass } = show();
    become(waiting(9_000));
    pass(1_000);
    become(ONLINE);
    expect(screen.queryByTestId("connection")).toBeNull();
    expect(screen.getByRole("status")).toHaveTextContent("Reconnected");
  });

  it("reports the device limit until a connection succeeds", () => {
    const { become, pass } = show();
    become({ ...waiting(9_000), closeCode: 1013, reason: "too_many_devices" });
    pass(1_000);
    expect(screen.getByTestId("connection")).toHaveTextContent("Close one");
    expect(screen.getByRole("status")).toHaveTextContent("Close one");
    become({ status: "connecting", attempt: 2 });
    expect(screen.getByTestId("connection")).toHaveTextContent("Close one");
    become(ONLINE);
    become(waiting(9_000));
    pass(1_000);
    expect(screen.getByTestId("connection")).not.toHaveTextContent("Close one");
  });

  it("offers to reconnect after the connection was replaced", () => {
    const { client, become, pass } = show();
    become({ status: "stopped", reason: "replaced" });
    pass(1_000);
    fireEvent.click(screen.getByRole("button", { name: "Connect now" }));
    expect(client.start).toHaveBeenCalledOnce();
  });
});
