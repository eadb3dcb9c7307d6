import type { ServerInfo, Session } from "@kodama/client";
import { useLanguage } from "@kodama/ui/i18n";
import { fireEvent, render, screen } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { beforeEach, expect, test, vi } from "vitest";
import { AccountForm } from "./AccountForm";
import AuthPage from "./AuthPage";
import { suggestUsername } from "./suggestUsername";

beforeEach(() => useLanguage.setState({ language: "en" }));

test.each([
  ["José García", "jose.garcia"],
  ["  Anne-Marie O’Neil (Sales) ", "anne-marie.oneil.sales"],
  ["さとう　しょうた", "sato.shota"],
  ["ﾌｼﾞｲ･ﾂﾖｼ", "fujii.tsuyoshi"],
  ["山田 はな", "山田はな"],
  ["ليلى أحمد", "ليلى.أحمد"],
  ["🌲", ""],
  ["a".repeat(70), "a".repeat(64)],
])("suggests a username for %s", (name, username) => {
  expect(suggestUsername(name, new Map())).toBe(username);
});

test("spells a Japanese name as it was typed, and keeps a username that the user chose", async () => {
  render(<AccountForm register onEnter={vi.fn()} />);
  const [name, username] = [
    screen.getByLabelText("Display name"),
    screen.getByLabelText("Username"),
  ];
  const convert = (kana: string, data: string, value: string) => {
    fireEvent.compositionUpdate(name, { data: kana });
    fireEvent.compositionUpdate(name, { data });
    fireEvent.change(name, { target: { value } });
    fireEvent.compositionEnd(name, { data });
  };
  expect(name).toHaveFocus();
  convert("やまだ", "山田", "山田");
  convert("じゅｎ", "純", "山田純");
  expect(username).toHaveValue("yamada.jun");
  await userEvent.type(username, "2");
  await userEvent.type(name, "x");
  expect(username).toHaveValue("yamada.jun2");
});

test("signs in to a demo with one click, and offers that on no other server", async () => {
  const login = vi.fn(async () => undefined);
  const session = { login, api: { access: { providers: async () => [] } } } as unknown as Session;
  const page = (info: Partial<ServerInfo>) => (
    <AuthPage
      session={session}
      serverInfo={{ name: "Kodama", registration: "invite", ...info }}
      register={false}
      destination={{ page: "home" }}
      ended={false}
    />
  );
  const { rerender } = render(page({}));
  expect(screen.queryByRole("group", { name: /demo/ })).toBeNull();
  const accounts = [{ username: "aiko", displayName: "Aiko", admin: true }];
  rerender(page({ demo: { password: "public", accounts } }));
  await userEvent.click(screen.getByRole("button", { name: /Aiko/ }));
  expect(login).toHaveBeenCalledExactlyOnceWith({ username: "aiko", password: "public" });
});
