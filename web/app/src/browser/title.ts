import { useEffect } from "react";
import { useTeamName } from "./teamName";

let page: { readonly name: string } | undefined;
let unread = 0;

function update(): void {
  const name = [page?.name, useTeamName.getState().name].filter(Boolean).join(" · ");
  document.title = unread > 0 ? `(${unread}) ${name}` : name;
}

useTeamName.subscribe(update);

/** Sets the unread count at the start of the document title. */
export function setTitleCount(count: number): void {
  unread = count;
  update();
}

/** Names the page in the document title, until the returned function is called. */
export function setPageTitle(name: string): () => void {
  const own = { name };
  page = own;
  update();
  return () => {
    if (page === own) {
      page = undefined;
      // Deferred, so that a navigation changes the title only once.
      queueMicrotask(() => page ?? update());
    }
  };
}

/** Names the page in the document title while the component is mounted. */
export function usePageTitle(name: string | undefined): void {
  useEffect(() => (name === undefined ? undefined : setPageTitle(name)), [name]);
}
