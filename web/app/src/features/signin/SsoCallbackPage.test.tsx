import { KodamaApi, type Session } from "@kodama/client";
import { useLanguage } from "@kodama/ui/i18n";
import { render, screen, waitFor } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { beforeEach, expect, it, vi } from "vitest";
import SsoCallbackPage from "./SsoCallbackPage";
import { redirectToProvider, type SsoIntent } from "./singleSignOn";

const CONFIRMED = { identity: "who", known: true, username: "sakura", display_name: "さくら" };
const ENTER: SsoIntent = { purpose: "enter", path: "/r/7" };

/** A fake server with this response to the callback, and a signed-out session. */
function server(confirmed: object, status = 200) {
  const calls = vi.fn(async (url: string, init?: RequestInit) => {
    const path = new URL(url).pathname.replace("/api/v1", "");
    if (path === "/auth/providers/company") {
      return Response.json({ url: "https://company.example/?state=abc", ticket: "mine" });
    }
    return path.endsWith("/identity") && init?.method === "POST"
      ? Response.json(confirmed, { status })
      : Response.json({});
  });
  vi.stubGlobal("fetch", calls);
  const access = {
    signIn: vi.fn(),
    register: vi.fn(),
    link: vi.fn(),
    twoFactor: vi.fn(async () => ({ password: true })),
  };
  const session = {
    api: { baseUrl: "http://localhost", access, acceptInvite: vi.fn(async () => undefined) },
    enter: vi.fn(async (signIn: (api: object) => unknown) => signIn({ access })),
    login: vi.fn(async () => undefined),
  };
  return { session: session as unknown as Session, calls, access, login: session.login };
}

/** Redirects to the identity provider and returns with this query string. */
async function comeBack(session: Session, intent: SsoIntent, search = "?state=abc&code=xyz") {
  await redirectToProvider(
    new KodamaApi({ baseUrl: "http://localhost" }),
    "company",
    intent,
    () => {},
  );
  history.replaceState(null, "", `/sign-in/company${search}`);
  render(<SsoCallbackPage session={session} code="company" />);
}

beforeEach(() => {
  useLanguage.setState({ language: "en" });
  localStorage.clear();
});

it("signs in an existing user and opens the requested page", async () => {
  const { session, calls, access } = server(CONFIRMED);
  await comeBack(session, ENTER);
  await waitFor(() => expect(location.pathname + location.search).toBe("/r/7"));
  expect(access.signIn).toHaveBeenCalledWith("who");
  const [, sent] = calls.mock.calls.find(([url]) => url.endsWith("/identity")) ?? [];
  expect(JSON.parse(String(sent?.body))).toEqual({ ticket: "mine", state: "abc", code: "xyz" });
});

it("asks a new user for their names", async () => {
  const { session, access } = server({ ...CONFIRMED, known: false });
  await comeBack(session, { ...ENTER, invite: "inv" });
  const username = await screen.findByLabelText("Username");
  expect(username).toHaveValue("sakura");
  await userEvent.type(username, "2");
  await userEvent.click(screen.getByRole("button", { name: "Create account" }));
  expect(access.register).toHaveBeenCalledWith({
    identity: "who",
    username: "sakura2",
    displayName: "さくら",
    invite: "inv",
  });
});

it("links the identity to an existing account", async () => {
  const { session, access, login } = server({ ...CONFIRMED, known: false });
  await comeBack(session, ENTER);
  await userEvent.click(await screen.findByRole("button", { name: "Sign in and link" }));
  await userEvent.type(screen.getByLabelText("Username"), "ann");
  await userEvent.type(screen.getByLabelText("Password"), "correct horse{Enter}");
  expect(login).toHaveBeenCalled();
  expect(access.link).toHaveBeenCalledWith("who", "correct horse");
  expect(location.pathname).toBe("/r/7");
});

it("asks for the password before linking", async () => {
  const { session, access } = server(CONFIRMED);
  await comeBack(session, { purpose: "link", path: "/settings" });
  await userEvent.type(await screen.findByLabelText("Current password"), "correct horse");
  expect(access.link).not.toHaveBeenCalled();
  await userEvent.click(screen.getByRole("button", { name: "Link" }));
  expect(access.link).toHaveBeenCalledExactlyOnceWith("who", "correct horse");
  await waitFor(() => expect(location.pathname).toBe("/settings"));
});

it("offers only the link if an account has the address", async () => {
  const { session } = server({ ...CONFIRMED, known: false, account_exists: true });
  await comeBack(session, ENTER);
  await screen.findByText(/An account already has your email address/);
  expect(screen.getByLabelText("Password")).toBeVisible();
  expect(screen.queryByRole("button", { name: /Create/ })).toBeNull();
});

it("links a second identity after a reauthentication at the first provider", async () => {
  const { session, access } = server(CONFIRMED);
  await comeBack(session, { purpose: { identity: "second" }, path: "/settings" });
  await waitFor(() => expect(location.pathname).toBe("/settings"));
  expect(access.link).toHaveBeenCalledExactlyOnceWith("second", { ticket: "who" });
});

it("rejects a callback that this browser did not start", async () => {
  const { session, calls } = server(CONFIRMED);
  await comeBack(session, ENTER, "?state=of-somebody-else&code=xyz");
  expect(await screen.findByText(/Try again\./)).toBeVisible();
  expect(calls.mock.calls.some(([url]) => url.endsWith("/identity"))).toBe(false);
  expect(location.search).toBe("");
});
