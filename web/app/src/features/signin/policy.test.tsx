import { MemoryTokenStore, Session } from "@kodama/client";
import { useLanguage } from "@kodama/ui/i18n";
import { render, screen, waitFor } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { beforeEach, expect, it, onTestFinished, vi } from "vitest";
import AuthPage from "./AuthPage";
import InvitePage from "./InvitePage";
import { DEFAULT_OPTIONS } from "./policy";
import ResetPasswordPage from "./ResetPasswordPage";

const SSO = { name: /Sign in with.*Morino/ };
const INVITATION = { name: "Morino", invited_by: "Ben", rooms: [] };

/** A signed-out session at a server that requires single sign-on. */
function connect(responses: Record<string, object> = {}) {
  const all: Record<string, object> = {
    "/server": { sign_in: { sso_only: true, exempt_guests: true, min_password_length: 12 } },
    "/auth/providers": { providers: [{ provider_id: "company", name: "Morino" }] },
    ...responses,
  };
  const respond = vi.fn(async (url: string) => {
    const body = all[url.replace(/.*\/api\/v1/, "")] ?? {};
    return Response.json(body, { status: "code" in body ? 401 : 200 });
  });
  vi.stubGlobal("fetch", respond);
  return new Session({ baseUrl: "http://localhost", store: new MemoryTokenStore() });
}

const click = async (name: string) => userEvent.click(await screen.findByRole("button", { name }));

async function submit() {
  await userEvent.type(await screen.findByLabelText("Username"), "ann");
  await userEvent.type(screen.getByLabelText("Password"), "correct horse{Enter}");
}

async function expectOnlySso() {
  expect(await screen.findByRole("button", SSO)).toBeVisible();
  expect(screen.queryByLabelText(/password/i)).toBeNull();
}

beforeEach(() => useLanguage.setState({ language: "en" }));

it.each([
  ["wrong_credentials", "sso_only", /this account must use single sign-on/],
  ["second_step_required", "passkey", /Use your passkey/],
])("hides the password form behind a link, and explains %s", async (code, policy, text) => {
  render(
    <AuthPage
      session={connect({ "/auth/login": { code, policy } })}
      serverInfo={{
        name: "Morino",
        registration: "open",
        signIn: { ...DEFAULT_OPTIONS, ssoOnly: true },
      }}
      register={false}
      destination={{ page: "home" }}
      ended={false}
    />,
  );
  await expectOnlySso();
  await click("Guest or emergency access");
  await submit();
  expect(await screen.findByText(text)).toBeVisible();
});

it("offers only single sign-on to an invited member", async () => {
  render(<InvitePage session={connect({ "/invites/abc": INVITATION })} code="abc" />);
  await expectOnlySso();
});

it("lets an exempt user reset a password of the minimum length", async () => {
  render(<ResetPasswordPage session={connect()} code="abc" />);
  await expectOnlySso();
  await click("Guest or emergency access");
  await userEvent.keyboard("ten digits{Enter}");
  expect(screen.getByText("Use 12 to 256 characters.")).toBeVisible();
});

it.each([undefined, "passkey"])("completes a reset with a passkey (policy: %s)", async (policy) => {
  const session = connect({
    "/server": {},
    "/auth/reset": { code: "second_step_required", policy, ticket: "reset" },
    "/auth/passkeys/options": { options: '{"challenge":"AA"}', ticket: "challenge" },
    "/auth/passkeys/sign-in": { code: "passkey_refused" },
  });
  const requests = vi.mocked(fetch);
  const credentials = { get: async () => ({ id: "key", response: {} }) };
  vi.stubGlobal("isSecureContext", true);
  vi.stubGlobal("PublicKeyCredential", {});
  Object.assign(navigator, { credentials });
  onTestFinished(() => void Reflect.deleteProperty(navigator, "credentials"));
  render(<ResetPasswordPage session={session} code="abc" />);
  await userEvent.type(await screen.findByLabelText("New password"), "correct horse{Enter}");

  await userEvent.click(await screen.findByRole("button", { name: /passkey/ }));

  await waitFor(() => expect(requests.mock.lastCall?.[0]).toMatch(/passkeys\/sign-in$/));
  expect(JSON.parse(String(requests.mock.lastCall?.[1]?.body))).toMatchObject({
    ticket: "challenge",
    reset_ticket: "reset",
  });
  expect(screen.queryByText("Your password was changed.")).toBeNull();
});

it("signs in an invited guest only after enrollment and the recovery codes", async () => {
  const session = connect({
    "/invites/abc": { ...INVITATION, guest: true },
    "/auth/register": { code: "second_step_required", policy: "enrollment", ticket: "first" },
    "/auth/enrollment/two-factor/new": { secret: "GEZD", url: "otpauth://a", ticket: "setup" },
    "/auth/enrollment/two-factor": {
      recovery_codes: ["7kq2"],
      session: {
        user: { user_id: "1", username: "ann", display_name: "Ann" },
        device_id: "d",
        access_token: "a",
        refresh_token: "r",
        expires_in: 3600,
      },
    },
  });
  render(<InvitePage session={session} code="abc" />);
  await submit();
  await click("Use an authenticator app");
  await userEvent.type(await screen.findByLabelText(/6-digit code/), "287082{Enter}");
  expect(await screen.findByDisplayValue("7kq2")).toBeVisible();
  expect(session.user).toBeUndefined();

  await click("I have saved them");

  await waitFor(() => expect(session.user?.username).toBe("ann"));
});
