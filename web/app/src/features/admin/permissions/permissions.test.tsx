import { showInChat } from "@kodama/chat/testing";
import { screen, waitFor } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, test, vi } from "vitest";
import { InviteButton } from "../../invitations/InviteButton";
import PermissionsPage from "./PermissionsPage";

function show(exportRooms: string) {
  const settings = [{ key: "permissions.export-rooms", value: exportRooms, default: "everyone" }];
  const update = vi.fn(async () => ({ settings }));
  showInChat(
    <>
      <InviteButton />
      <PermissionsPage />
    </>,
    {
      me: async () => ({ userId: "1", username: "ann", displayName: "Ann", permissions: [] }),
      admin: {
        config: { get: async () => ({ settings }), update },
        settings: async () => ({ invites: "admins", emailDomains: [], fixed: ["invites"] }),
        groups: {
          list: async () => ({ groups: [{ groupId: "7", handle: "legal", name: "Legal" }] }),
        },
      },
    },
  );
  return update;
}

const row = (name: string) => screen.findByRole("combobox", { name });
const save = () => userEvent.click(screen.getByRole("button", { name: "Save" }));

test("gives a permission to a group, and applies the administrator's new permissions", async () => {
  const update = show("everyone");
  await userEvent.selectOptions(await row("Export rooms"), "Chosen groups");
  await userEvent.click(screen.getByRole("checkbox", { name: "Legal (@legal)" }));
  const invite = screen.getByRole("button", { name: /Invite/ });
  await save();
  expect(update).toHaveBeenCalledExactlyOnceWith({ "permissions.export-rooms": "groups:7" });
  await waitFor(() => expect(invite).not.toBeInTheDocument());
});

test("leaves a permission to administrators when its last group is removed", async () => {
  const update = show("groups:9");
  await userEvent.click(await screen.findByRole("checkbox", { name: "Deleted group" }));
  await save();
  expect(update).toHaveBeenCalledExactlyOnceWith({ "permissions.export-rooms": "admins" });
});

test("shows team.invites of the configuration file as locked", async () => {
  show("everyone");
  expect(await row("Invite members")).toHaveValue("admins");
  expect(await row("Invite members")).toBeDisabled();
});
