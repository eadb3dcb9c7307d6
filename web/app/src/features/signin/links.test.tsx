import { ProblemError, type Session } from "@kodama/client";
import { useLanguage } from "@kodama/ui/i18n";
import { render, screen } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { beforeEach, describe, expect, it, vi } from "vitest";
import AuthPage from "./AuthPage";
import ForgotPasswordPage from "./ForgotPasswordPage";
import InvitePage from "./InvitePage";
import ResetPasswordPage from "./ResetPasswordPage";
import SetupPage from "./SetupPage";

const INVITATION = {
  name: "Morino",
  invited_by: "Ben",
  rooms: [{ room_id: "7", name: "<b>Tea</b>" }],
  expires_at: "2027-01-01T00:00:00.000Z",
};
const ACCOUNT = { username: "ann", password: "correct horse" };

/** A fake session, optionally signed in, and a server with this response for the invitation. */
function open(status: number, answer: object, displayName?: string) {
  vi.stubGlobal(
    "fetch",
    vi.fn(async (url: string) =>
      url.endsWith("/auth/providers")
        ? Response.json({ providers: [] })
        : Response.json(answer, { status }),
    ),
  );
  const session = {
    api: { baseUrl: "http://localhost", acceptInvite: vi.fn(async () => undefined) },
    user: displayName === undefined ? undefined : { userId: "1", username: "x", displayName },
    register: vi.fn(async () => undefined),
    login: vi.fn(async () => undefined),
    resetPassword: vi.fn(async () => undefined),
  };
  return { session: session as unknown as Session, calls: session };
}

async function fillIn(button: string) {
  await userEvent.type(screen.getByLabelText("Username"), ACCOUNT.username);
  await userEvent.type(screen.getByLabelText("Password"), ACCOUNT.password);
  const buttons = screen.getAllByRole("button", { name: button });
  await userEvent.click(
    buttons.find((item) => item.getAttribute("type") === "submit") as HTMLElement,
  );
}

beforeEach(() => {
  useLanguage.setState({ language: "en" });
  history.replaceState(null, "", "/invite/abc");
});

describe("an invitation", () => {
  it("creates an account and opens its room", async () => {
    const { session, calls } = open(200, INVITATION);
    render(<InvitePage session={session} code="abc" />);
    const title = await screen.findByRole("heading");
    expect(title.textContent).toBe("Ben invited you to Morino");
    expect(screen.getByText("<b>Tea</b>")).toBeVisible();

    await fillIn("Create account");

    expect(calls.register).toHaveBeenCalledWith({ ...ACCOUNT, invite: "abc" });
    expect(location.pathname).toBe("/r/7");
  });

  it("asks an imported user only for a password", async () => {
    const { session } = open(200, { ...INVITATION, account: { username: "ann", claimable: true } });
    const claimAccount = vi.fn();
    Object.assign(session, {
      enter: async (signIn: (api: object) => void) => signIn({ claimAccount }),
    });
    render(<InvitePage session={session} code="abc" />);
    expect(await screen.findByLabelText("Username")).toHaveValue("ann");

    await userEvent.type(screen.getByLabelText("Password"), `${ACCOUNT.password}{Enter}`);

    expect(claimAccount).toHaveBeenCalledWith({ invite: "abc", password: ACCOUNT.password });
    expect(location.pathname).toBe("/r/7");
  });

  it("offers the owner of the invited address the sign-in and a password reset", async () => {
    const { session } = open(200, {
      ...INVITATION,
      account: { username: "ann", claimable: false },
    });
    render(<InvitePage session={session} code="abc" />);

    expect(await screen.findByLabelText("Username")).toHaveValue("ann");
    expect(screen.getByRole("link", { name: "Forgot your password?" })).toBeVisible();
    expect(screen.queryByRole("button", { name: "Create account" })).toBeNull();
  });

  it("lets an existing user sign in and join", async () => {
    const { session, calls } = open(200, INVITATION);
    render(<InvitePage session={session} code="abc" />);
    await userEvent.click(await screen.findByRole("button", { name: "Sign in" }));

    await fillIn("Sign in");

    expect(calls.login).toHaveBeenCalledWith(ACCOUNT);
    expect(calls.api.acceptInvite).toHaveBeenCalledWith("abc");
    expect(location.pathname).toBe("/r/7");
  });

  it("only asks a signed-in user to confirm", async () => {
    const { session, calls } = open(200, { ...INVITATION, rooms: [] }, "Ann");
    render(<InvitePage session={session} code="abc" />);

    await userEvent.click(await screen.findByRole("button", { name: "Join" }));

    expect(calls.api.acceptInvite).not.toHaveBeenCalled(); // The invitation has no rooms to join.
    expect(location.pathname).toBe("/");
  });

  it("explains that it has expired", async () => {
    const { session } = open(404, { code: "not_found" });
    render(<InvitePage session={session} code="abc" />);
    expect(await screen.findByText(/Ask the sender for a new one/)).toBeVisible();
    expect(screen.getByRole("link", { name: "Go to chat" })).toBeVisible();
  });

  it("can be retried when the server is busy", async () => {
    const { session } = open(503, { code: "busy" });
    render(<InvitePage session={session} code="abc" />);
    await screen.findByRole("alert");
    open(200, INVITATION);
    await userEvent.click(screen.getByRole("button", { name: "Try again" }));
    expect(await screen.findByRole("heading")).toBeVisible();
  });
});

describe("a password reset link", () => {
  it("sets the password and signs in", async () => {
    const { session, calls } = open(200, {});
    render(<ResetPasswordPage session={session} code="xyz" />);
    await userEvent.type(screen.getByLabelText("New password"), "short{Enter}");
    expect(calls.resetPassword).not.toHaveBeenCalled();
    await userEvent.type(screen.getByLabelText("New password"), " no more{Enter}");
    expect(calls.resetPassword).toHaveBeenCalledWith({ code: "xyz", password: "short no more" });
    expect(location.pathname).toBe("/");
  });

  it.each([
    [undefined, "/reset/xyz"],
    ["passkey", "/reset/xyz"],
    ["enrollment", "/"],
  ])("goes back from the second factor of the policy %s to %s", async (policy, path) => {
    history.replaceState(null, "", "/reset/xyz");
    const { session, calls } = open(200, {});
    const challenge = new ProblemError(401, "second_step_required", "", undefined);
    calls.resetPassword.mockRejectedValue(Object.assign(challenge, { policy }));
    render(<ResetPasswordPage session={session} code="xyz" />);
    await userEvent.type(screen.getByLabelText("New password"), "long enough{Enter}");
    const back = await screen.findByRole("button", { name: "Back" });
    expect(screen.queryAllByText("Your password was changed.")).toHaveLength(
      policy === "enrollment" ? 1 : 0,
    );

    await userEvent.click(back);
    expect(screen.queryByRole("alert")).toBeNull();
    expect(location.pathname).toBe(path);
  });

  it("explains that it has expired", async () => {
    const { session, calls } = open(200, {});
    calls.resetPassword.mockRejectedValue(new ProblemError(403, "reset_invalid", "", undefined));
    render(<ResetPasswordPage session={session} code="xyz" />);
    await userEvent.type(screen.getByLabelText("New password"), "long enough{Enter}");
    expect(await screen.findByText(/Ask your administrator/)).toBeVisible();
  });
});

it("explains what to do when registration requires an invitation", async () => {
  const { session, calls } = open(200, {});
  calls.register.mockRejectedValue(new ProblemError(403, "registration_closed", "", undefined));
  const page = (register: boolean) => (
    <AuthPage
      session={session}
      serverInfo={null}
      register={register}
      destination={{ page: "home" }}
      ended={false}
    />
  );
  const { rerender } = render(page(true));
  await fillIn("Create account");
  expect(await screen.findByText(/to create your account/)).toBeVisible();
  rerender(page(false));
  expect(screen.queryByRole("link", { name: "Create account" })).toBeNull();
});

describe("a forgotten password", () => {
  it("sends a link without revealing whether the account exists", async () => {
    open(204, {});
    vi.stubGlobal(
      "fetch",
      vi.fn(async () => new Response(null, { status: 204 })),
    );
    render(<ForgotPasswordPage baseUrl="http://localhost" sendsMail />);
    await userEvent.type(
      screen.getByLabelText("Username or email address"),
      "ann@a.example{Enter}",
    );
    expect(await screen.findByText(/If an account matches/)).toBeVisible();
    expect(vi.mocked(fetch).mock.calls[0]?.[1]?.body).toBe(
      '{"name":"ann@a.example","language":"en"}',
    );
  });

  it("refers to an administrator if the server sends no email", () => {
    render(<ForgotPasswordPage baseUrl="http://localhost" sendsMail={false} />);
    expect(screen.getByText(/Ask an administrator/)).toBeVisible();
    expect(screen.queryByRole("textbox")).toBeNull();
  });
});

describe("a new server", () => {
  const first = (fixed: readonly string[] = [], setupCodeRequired = false) => {
    const { session, calls } = open(200, {});
    const setUp = vi.fn(async () => undefined);
    Object.assign(calls, { setUp });
    const onTaken = vi.fn();
    const serverInfo = { name: "Kodama", registration: "open", first: true, fixed } as const;
    render(
      <SetupPage
        session={session}
        serverInfo={{ ...serverInfo, setupCodeRequired }}
        invitationSlot="The link"
        onAlreadySetUp={onTaken}
      />,
    );
    return { setUp, onTaken };
  };

  it("asks the first user three questions and ends with an invitation", async () => {
    const { setUp } = first();
    await userEvent.type(screen.getByLabelText("Team name"), " {Enter}");
    expect(screen.getByText(/1 to 100 characters/)).toBeVisible();
    await userEvent.type(screen.getByLabelText("Team name"), "Morino{Enter}");
    await userEvent.click(screen.getByLabelText("Anyone who can open this page"));
    await userEvent.click(screen.getByRole("button", { name: "Next" }));
    await userEvent.click(screen.getByRole("button", { name: "Back" }));
    expect(screen.getByLabelText("Anyone who can open this page")).toBeChecked();
    await userEvent.click(screen.getByRole("button", { name: "Next" }));
    await fillIn("Create account");
    expect(setUp).toHaveBeenCalledWith({ ...ACCOUNT, name: "Morino", registration: "open" });
    expect(await screen.findByText("The link")).toBeVisible();
  });

  it("takes the setup code from the link, and removes it from the address", async () => {
    history.replaceState(null, "", "/#setup=abc123");
    const { setUp } = first(["name", "registration"], true);
    expect(location.hash).toBe("");
    await fillIn("Create account");
    expect(setUp).toHaveBeenCalledWith({ ...ACCOUNT, setupCode: "abc123" });
    await screen.findByText("The link");
  });

  it("explains where the setup code is, and asks again after a wrong one", async () => {
    const { setUp } = first(["name", "registration"], true);
    const wrong = new ProblemError(403, "not_allowed", "", undefined);
    setUp.mockRejectedValueOnce(Object.assign(wrong, { reason: "setup_code" }));
    expect(screen.getByText("docker logs kodama")).toBeVisible();
    await userEvent.type(screen.getByLabelText("Setup link or code"), "wrong{Enter}");
    await fillIn("Create account");
    expect(await screen.findByText(/The code is not valid/)).toBeVisible();
    const link = "http://localhost:8080/#setup=abc123";
    await userEvent.type(screen.getByLabelText("Setup link or code"), `${link}{Enter}`);
    await fillIn("Create account");
    expect(setUp).toHaveBeenLastCalledWith({ ...ACCOUNT, setupCode: "abc123" });
  });

  it("sends a second user to the normal sign-in", async () => {
    const { setUp, onTaken } = first(["name", "registration"]);
    setUp.mockRejectedValue(new ProblemError(409, "already_set_up", "", undefined));
    await fillIn("Create account");
    expect(setUp).toHaveBeenCalledWith(ACCOUNT);
    await userEvent.click(await screen.findByRole("button", { name: "Sign in" }));
    expect(onTaken).toHaveBeenCalled();
  });
});

it("asks for a two-factor code after the password", async () => {
  const { session, calls } = open(200, { ...INVITATION, rooms: [] });
  const needed = new ProblemError(401, "second_step_required", "", undefined, "ticket");
  calls.login.mockRejectedValue(needed);
  const signInByTwoFactor = vi.fn(async () => ({}));
  const enter = vi.fn(async (signIn: (api: object) => unknown) =>
    signIn({ access: { signInByTwoFactor } }),
  );
  Object.assign(session, { enter });
  render(<InvitePage session={session} code="abc" />);
  await userEvent.click(await screen.findByRole("button", { name: "Sign in" }));
  await fillIn("Sign in");

  await userEvent.type(await screen.findByLabelText("Code"), "287 082{Enter}");

  expect(signInByTwoFactor).toHaveBeenCalledWith("ticket", "287 082");
  expect(calls.api.acceptInvite).not.toHaveBeenCalled(); // This invitation has no rooms.
  expect(location.pathname).toBe("/");
});
