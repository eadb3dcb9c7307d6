import { type Chat, ChatProvider, createChatStore } from "@kodama/chat";
import { SELF } from "@kodama/chat/testing";
import { LanguageProvider, useLanguage } from "@kodama/ui/i18n";
import { act, render, screen } from "@testing-library/react";
import { afterEach, expect, test } from "vitest";
import { SidebarFooter } from "../features/settings/SidebarFooter";
import { TabBar } from "./TabBar";

afterEach(() => act(() => useLanguage.setState({ language: "en" })));

test.each([
  { layout: "wide", language: "en", people: "People", settings: "Settings" },
  { layout: "wide", language: "ja", people: "メンバー", settings: "設定" },
  { layout: "phone", language: "en", people: "People", settings: "You" },
  { layout: "phone", language: "ja", people: "メンバー", settings: "自分" },
] as const)("labels its links, on phones with visible text ($layout, $language)", (expected) => {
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
    const label = screen[expected.layout === "phone" ? "getByText" : "getByTitle"](expected[page]);
    expect(label).not.toHaveClass("sr-only");
    expect(label.closest("a")).toHaveAttribute("href", `/${page}`);
  }
});
