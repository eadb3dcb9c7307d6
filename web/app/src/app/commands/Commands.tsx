import { useChat } from "@kodama/chat";
import { CommandProvider } from "@kodama/chat/commands";
import { withTexts } from "@kodama/ui";
import { type ReactNode, useCallback } from "react";
import { navigate } from "../../browser/router";

const loadModule = withTexts(() => import("./registry"));

/** Connects the palette, the menus and the composer to the command registry, which loads on first use. */
export function Commands({ children }: { readonly children: ReactNode }) {
  const chat = useChat();
  const load = useCallback(async () => (await loadModule()).loadRegistry(chat), [chat]);
  return (
    <CommandProvider load={load} navigate={navigate}>
      {children}
    </CommandProvider>
  );
}
