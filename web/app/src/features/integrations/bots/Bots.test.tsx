import { type Chat, ChatProvider } from "@kodama/chat";
import { type Bot, type BotKeys, type ManifestPreview, ProblemError } from "@kodama/client";
import { useLanguage } from "@kodama/ui/i18n";
import { render, screen, waitFor, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { beforeEach, expect, test, vi } from "vitest";
import Bots from "./Bots";

const BUILDS: Bot = {
  userId: "u-bot",
  username: "builds",
  displayName: "Builds",
  url: "https://ci.example/",
  rights: ["read", "write"],
  commands: [{ name: "deploy", hint: "[where]" }],
  createdAt: "2026-01-01T00:00:00.000Z",
};

const PREVIEW: ManifestPreview = {
  username: "polls",
  displayName: "Polls",
  placeholderUrl: "https://TODO/events",
  rights: ["write"],
  extraRights: ["post_public"],
  commands: [],
  features: { events: [] },
  reasons: [
    { right: "write", neededBy: ["commands"] },
    { right: "post_public", neededBy: ["chat:write.public"] },
  ],
  unsupported: [{ type: "scope", name: "bookmarks:write" }],
};

function show(bots: readonly Bot[]) {
  const api = {
    list: vi.fn(async () => bots),
    unsupportedMethods: async () => [],
    previewManifest: vi.fn(async () => PREVIEW),
    add: vi.fn(async () => ({ ...BUILDS, token: "kb_1", secret: "whsec_1" })),
    change: vi.fn(async (): Promise<Bot & Partial<BotKeys>> => BUILDS),
    renew: vi.fn(async () => ({ token: "kb_2" })),
    remove: vi.fn(async () => undefined),
  };
  const chat = {
    client: { api: { baseUrl: "https://chat.example", admin: { bots: api } } },
  } as unknown as Chat;
  render(
    <ChatProvider value={chat}>
      <Bots />
    </ChatProvider>,
  );
  return api;
}

const dialog = () => within(screen.getByRole("dialog"));
const press = (name: string) => userEvent.click(dialog().getByRole("button", { name }));

/** Pastes the text, which is faster than typing it. */
async function write(field: HTMLElement, text: string) {
  await userEvent.click(field);
  await userEvent.paste(text);
}

async function choose(item: string) {
  await userEvent.click(await screen.findByRole("button", { name: "Actions for Builds" }));
  await userEvent.click(screen.getByRole("menuitem", { name: item }));
}

beforeEach(() => useLanguage.setState({ language: "en" }));

test("creates a bot with its commands and shows its token and secret once", async () => {
  const api = show([]);
  await userEvent.click(await screen.findByRole("button", { name: "Add a bot" }));
  await write(dialog().getByLabelText("Display name"), "Builds");
  await write(dialog().getByLabelText("Username"), "builds");
  await write(dialog().getByLabelText("Request URL"), "https://ci.example/");
  await userEvent.click(dialog().getByLabelText("Read messages"));
  await press("Add a command");
  await write(dialog().getByLabelText("Name"), "/deploy");
  await press("Add a bot");
  expect(api.add).toHaveBeenCalledExactlyOnceWith({
    username: "builds",
    displayName: "Builds",
    url: "https://ci.example/",
    rights: ["write"],
    commands: [{ name: "deploy" }],
  });
  expect(await dialog().findByLabelText("Token")).toHaveValue("kb_1");
  expect(dialog().getByLabelText("Signing secret")).toHaveValue("whsec_1");
});

test("edits a bot and removes its URL", async () => {
  const api = show([BUILDS]);
  await choose("Edit");
  await userEvent.clear(dialog().getByLabelText("Request URL"));
  await press("Remove the command deploy");
  await press("Save");
  expect(api.change).toHaveBeenCalledExactlyOnceWith("u-bot", {
    displayName: "Builds",
    url: "",
    rights: ["read", "write"],
    commands: [],
  });
  await waitFor(() => expect(screen.queryByRole("dialog")).toBeNull());
});

test("renews a bot's token and removes the bot after confirmation", async () => {
  const api = show([BUILDS]);
  await choose("Regenerate token");
  expect(api.renew).not.toHaveBeenCalled();
  await press("Regenerate token");
  expect(await dialog().findByLabelText("Token")).toHaveValue("kb_2");
  await userEvent.click(dialog().getAllByRole("button", { name: "Close" }).at(-1) as HTMLElement);

  await choose("Remove");
  expect(api.remove).not.toHaveBeenCalled();
  api.list.mockResolvedValue([]);
  await press("Remove");
  await waitFor(() => expect(screen.queryByText("Builds")).toBeNull());
  expect(api.remove).toHaveBeenCalledExactlyOnceWith("u-bot");
});

async function reviewManifest() {
  await write(dialog().getByLabelText("Manifest (JSON or YAML)"), "text");
  await press("Review");
  await dialog().findByText("bookmarks:write");
}

test("creates a bot from a manifest with the reviewed rights, and shows its variables", async () => {
  const api = show([]);
  await userEvent.click(await screen.findByRole("button", { name: "Add a Slack app" }));
  await reviewManifest();
  expect(api.add).not.toHaveBeenCalled();
  await userEvent.click(dialog().getByLabelText(/chat:write.public/));
  await write(dialog().getByLabelText("Request URL"), "https://ci.example/");
  await press("Add a bot");
  expect(api.add).toHaveBeenCalledExactlyOnceWith({
    manifest: "text",
    username: "polls",
    displayName: "Polls",
    url: "https://ci.example/",
    rights: ["write"],
    extraRights: [],
  });
  expect(await dialog().findByLabelText("Environment variables")).toHaveValue(
    "SLACK_API_URL=https://chat.example/slack/api/\nSLACK_BOT_TOKEN=xoxb-kb_1\nSLACK_SIGNING_SECRET=whsec_1",
  );
});

test("an update shows changed rights, keeps the URL, and reviews an edited manifest again", async () => {
  const api = show([BUILDS]);
  await choose("Update from a manifest");
  await reviewManifest();
  expect(dialog().getByLabelText(/Read messages.*not request/)).not.toBeChecked();
  expect(dialog().getByLabelText(/New.*chat:write.public/)).toBeChecked();
  await reviewManifest();
  await press("Save");
  expect(api.change).toHaveBeenCalledExactlyOnceWith("u-bot", {
    manifest: "texttext",
    displayName: "Builds",
    url: BUILDS.url,
    rights: ["write"],
    extraRights: ["post_public"],
  });
});

test("shows the line of a syntax error in Japanese too", async () => {
  useLanguage.setState({ language: "ja" });
  show([]).previewManifest.mockRejectedValue(new ProblemError(422, "invalid", "line 3", undefined));
  await userEvent.click(await screen.findByRole("button", { name: "Slackアプリを追加" }));
  await write(dialog().getByRole("textbox"), "[");
  await press("内容を確認");
  expect(await dialog().findByText(/line 3/)).toBeVisible();
});

test("turning on the Home tab keeps the other features", async () => {
  const api = show([{ ...BUILDS, protocol: "slack", features: { events: ["message.im"] } }]);
  await choose("Edit");
  await userEvent.click(dialog().getByLabelText("Show a Home tab"));
  await press("Save");
  expect(api.change).toHaveBeenCalledWith(
    "u-bot",
    expect.objectContaining({ features: { events: ["message.im"], homeTab: true } }),
  );
});
