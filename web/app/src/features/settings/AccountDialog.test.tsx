import { click, fill, member, showInChat } from "@kodama/chat/testing";
import { ProblemError } from "@kodama/client";
import { screen } from "@testing-library/react";
import { expect, test, vi } from "vitest";
import { AccountDialog } from "./AccountDialog";
import { EmailVerification } from "./EmailVerification";

async function show(managed: boolean) {
  const address = { email: "old@example.com", managed, available: true };
  const access = {
    email: async () => ({ ...address }),
    twoFactor: async () => ({ password: true }),
    changeEmail: vi.fn(({ email }) => Object.assign(address, { pendingEmail: email })),
  };
  showInChat(<AccountDialog onClose={vi.fn()} />, { access });
  return { access, field: await screen.findByLabelText<HTMLInputElement>("Email address") };
}

test("a new address needs the password and stays pending", async () => {
  const { access, field } = await show(false);
  fill("Email address", "new@example.com");
  fill("Current password", "secret");
  click("Send verification link");

  await screen.findByText(/We sent a link to .?new@example.com/);
  expect(access.changeEmail).toHaveBeenCalledWith(
    { email: "new@example.com", language: "en" },
    "secret",
  );
  expect(field.value).toBe("old@example.com");
});

test("an administrator saves an address without a mail server", async () => {
  const access = {
    email: async () => ({ managed: false, available: false }),
    twoFactor: async () => ({ password: true }),
  };
  const changePerson = vi.fn();
  const self = { ...member("1"), admin: true };
  showInChat(<AccountDialog onClose={vi.fn()} />, { access, admin: { changePerson } }, { self });
  await screen.findByLabelText("Email address");
  fill("Email address", "new@example.com");
  click("Save");

  await vi.waitFor(() =>
    expect(changePerson).toHaveBeenCalledWith("1", { email: "new@example.com" }),
  );
});

test("a directory account is read-only", async () => {
  const { field } = await show(true);
  expect(field.readOnly).toBe(true);
  expect(screen.queryByRole("button", { name: "Change username" })).toBeNull();
});

test("a verification link leaves the address bar, and its failure is explained", async () => {
  history.replaceState(null, "", "/settings?verify=abc");
  const verifyEmail = vi.fn().mockRejectedValue(new ProblemError(403, "wrong_code", "", undefined));
  showInChat(<EmailVerification />, { access: { verifyEmail } });
  await screen.findByRole("dialog");
  click("Verify");

  await screen.findByText(/This link has expired/);
  expect(verifyEmail).toHaveBeenCalledWith("abc");
  expect(location.search).toBe("");
});
