import { act, render, screen } from "@testing-library/react";
import { afterEach, expect, test } from "vitest";
import { SELF } from "../../test/values";
import type { Chat } from "../chat/chat";
import { ChatProvider } from "../chat/context";
import { createChatStore } from "../chat/store/store";
import { SidebarFooter } from "../features/settings/SidebarFooter";
import { LanguageProvider, useLanguage } from "../i18n/i18n";
import { TabBar } from "./TabBar";

afterEach(() => act(() => useLanguage.setState({ language: "en" })));

test.each([
  { layout: "wide", language: "en", people: "People", settings: "Settings" },
  { layout: "wide", language: "ja", people: "メンバー", settings: "設定" },
  { layout: "phone", language: "en", people: "People", settings: "You" },
  { layout: "phone", language: "ja", people: "メンバー", settings: "自分" },
] as const)("labels its links with visible text ($layout, $language)", (expected) => {
  useLanguage.setState({ language: expected.language });
  const store = createChatStore({ userId: SELF, username: "self", displayName: "Self" });
  render(
    <LanguageProvider>
      <ChatProvider value={{ store } as unknown as Chat}>
        {expected.layout === "phone" ? <TabBar /> : <SidebarFooter rail={false} />}
      </ChatProvider>
    </LanguageProvider>,
  );

  for (const page of ["people", "settings"] as const) {
    const label = screen.getByText(expected[page]);
    expect(label).not.toHaveClass("sr-only");
    expect(label.closest("a")).toHaveAttribute("href", `/${page}`);
  }
});
