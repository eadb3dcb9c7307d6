import type { Room } from "@kodama/client";
import { useT } from "@kodama/ui/i18n";
import {
  createContext,
  type ReactNode,
  Suspense,
  useContext,
  useDeferredValue,
  useMemo,
  useState,
} from "react";
import { useChat } from "../chat/context";
import type { CommandContext, CommandHost } from "./command";

/** Without a provider, a composer has only the commands of bots. */
const HostContext = createContext<CommandHost>({
  load: async () => [],
  navigate: needsProvider,
  showDialog: needsProvider,
});

function needsProvider(): never {
  throw new Error("This command needs a CommandProvider.");
}

/** Provides the registry to its children, and renders the dialog of a command. The props must be stable. */
export function CommandProvider({
  load,
  navigate,
  children,
}: Omit<CommandHost, "showDialog"> & { readonly children: ReactNode }) {
  const [dialog, setDialog] = useState<ReactNode>(null);
  // Deferred, because React delays lazy content by 300 ms after it has shown a fallback.
  const isReady = useDeferredValue(dialog !== null);
  const host = useMemo<CommandHost>(
    () => ({
      load,
      navigate,
      showDialog: (render) =>
        new Promise((resolve) => {
          const next = render(() => {
            setDialog((current) => (current === next ? null : current));
            resolve();
          });
          setDialog(next);
        }),
    }),
    [load, navigate],
  );
  return (
    <HostContext.Provider value={host}>
      {children}
      <Suspense>{isReady && dialog}</Suspense>
    </HostContext.Provider>
  );
}

/** Returns the context in which a component runs commands. */
export function useCommandContext(room?: Room): CommandContext {
  const host = useContext(HostContext);
  const chat = useChat();
  const t = useT();
  return { ...host, chat, t, room };
}
