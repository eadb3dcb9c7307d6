import { renderHook } from "@testing-library/react";
import { expect, test } from "vitest";
import type { Chat } from "../../chat/chat";
import { ChatProvider } from "../../chat/context";
import { useMessageImage } from "./useMessageImage";

test("an image of a view takes the newest key", () => {
  const chat = { client: {} } as Chat;
  const { result, rerender } = renderHook(useMessageImage, {
    initialProps: "/block-images/a?key=old",
    wrapper: ({ children }) => <ChatProvider value={chat}>{children}</ChatProvider>,
  });

  rerender("/block-images/a?key=new");

  expect(result.current.url).toBe("/block-images/a?key=new");
});
