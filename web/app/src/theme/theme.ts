import { readStorage, writeStorage } from "@kodama/ui/browser";
import { create } from "zustand";

export type Theme = "system" | "light" | "dark";

const KEY = "kodama.theme";
const THEMES: readonly Theme[] = ["system", "light", "dark"];

/**
 * The theme: light, dark or system, and always light in print. The choice is persisted and applies
 * to all tabs.
 */
export const useTheme = create<{ theme: Theme; choose: (theme: Theme) => void }>((set) => ({
  theme: parse(readStorage(KEY)),
  choose: (theme) => {
    writeStorage(KEY, theme === "system" ? null : theme);
    set({ theme });
  },
}));

/** Keeps the page in sync with the chosen theme. Call once. */
export function syncTheme(): void {
  const system = matchMedia("(prefers-color-scheme: dark)");
  const paper = matchMedia("print");
  const apply = () => {
    const { theme } = useTheme.getState();
    const dark = !paper.matches && (theme === "dark" || (theme === "system" && system.matches));
    document.documentElement.dataset["theme"] = dark ? "dark" : "light";
  };
  useTheme.subscribe(apply);
  system.addEventListener("change", apply);
  paper.addEventListener("change", apply);
  addEventListener("storage", (event) => {
    if (event.key === KEY) {
      useTheme.setState({ theme: parse(event.newValue) });
    }
  });
  apply();
}

function parse(text: string | null): Theme {
  return THEMES.find((theme) => theme === text) ?? "system";
}
