import { create } from "zustand";

/** The initial name comes from the Open Graph title that the server writes into the HTML. */
const initialName = document.querySelector<HTMLMetaElement>('meta[property="og:title"]')?.content;

/** The team name. Code that renames the team must update this store. */
export const useTeamName = create<{ readonly name: string }>(() => ({
  name: initialName || "Kodama",
}));
