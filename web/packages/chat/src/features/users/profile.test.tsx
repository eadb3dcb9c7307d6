import { screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, test, vi } from "vitest";
import { click, fill, showInChat } from "../../../test/show";
import { member, SELF } from "../../../test/values";
import ProfileCard from "./ProfileCard";
import { ProfileDialog } from "./ProfileDialog";
import { UserProfile } from "./UserProfile";
import { timeAtOffset } from "./workingHours";

test("the local time follows the offset across midnight", () => {
  expect(timeAtOffset(20_700, new Date("2026-05-01T23:00:00Z"))).toBe("04:45");
});

test.each([
  ["+44 (0)20 7946-0000", "tel:+442079460000"],
  ["０３－５５５０", "tel:035550"],
  ["555-0100 ext. 12", null],
])("the phone number %s links to %s", async (phone, href) => {
  showInChat(<UserProfile user={member("ben")} />, { userProfile: async () => ({ phone }) });
  expect((await screen.findByText(phone)).getAttribute("href")).toBe(href);
});

test("a synced field is read-only, and only edited fields are sent", async () => {
  const [updateMe, onClose] = [vi.fn(), vi.fn()];
  const profile = { ...member(SELF), jobTitle: "Buyer", phone: "1", managedFields: ["job_title"] };
  const chat = showInChat(<ProfileDialog onClose={onClose} />, {
    userProfile: async () => profile,
  });
  Object.assign(chat, { changeProfile: (change: (api: object) => void) => change({ updateMe }) });

  await userEvent.type(await screen.findByDisplayValue("Buyer"), "x");
  fill("Department", "Sales");
  click("Save");

  await waitFor(() => expect(onClose).toHaveBeenCalled());
  const [{ displayName: _name, ...change }] = updateMe.mock.calls[0] ?? [];
  expect(change).toEqual({ reading: "", workingHours: null, department: "Sales" });
});

test.each([
  [{}, 2],
  [{ managed: true }, 0],
] as const)("the own profile card of %o has %i actions", async (fields, count) => {
  const self = { ...member(SELF), ...fields };
  showInChat(
    <ProfileCard userId={SELF} anchor={document.body} onClose={vi.fn()} />,
    { userProfile: async () => ({ phone: "1" }) },
    { self, users: new Map([[SELF, self]]) },
  );
  await screen.findByText("1");
  expect(screen.queryAllByRole("button", { name: /message|edit/i })).toHaveLength(count);
});
