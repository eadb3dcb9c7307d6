import { create } from "zustand";

/** What the server writes into the page for previews of links, it is called here too. */
const initialName = document.querySelector<HTMLMetaElement>('meta[property="og:title"]')?.content;

/** What the team is called; who changes that on this page says so. */
export const useTeamName = create<{ readonly name: string }>(() => ({
  name: initialName || "Kodama",
}));
