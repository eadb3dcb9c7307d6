import { type Chat, perChat } from "@kodama/chat";
import { ProblemError, type SidebarLayout, type SidebarSection } from "@kodama/client";
import { layoutOf } from "./sidebarLayout";

/** Identifies sections by name, so that it also applies to a layout that another device has changed. */
export type LayoutChange = (layout: SidebarLayout) => SidebarLayout;

const MAX_ATTEMPTS = 3;
const queueOf = perChat(() => ({ last: Promise.resolve() }));

/** Saves a change after the earlier ones. On a conflict, applies it to the server's layout. */
export function changeLayout(chat: Chat, change: LayoutChange): Promise<void> {
  const queue = queueOf(chat);
  const saved = queue.last.then(() => save(chat, change));
  queue.last = saved.catch(() => undefined);
  return saved;
}

async function save(chat: Chat, change: LayoutChange): Promise<void> {
  const { api } = chat.client;
  const layout = layoutOf(chat);
  for (let attempt = 1; ; attempt++) {
    try {
      const saved = await api.setSidebar(change(layout.getState()));
      layout.setState((current) => (current.rev > saved.rev ? current : saved));
      return;
    } catch (error) {
      if (
        attempt === MAX_ATTEMPTS ||
        !(error instanceof ProblemError && error.code === "changed")
      ) {
        throw error;
      }
      layout.setState(await api.sidebar());
    }
  }
}

function toggle(ids: readonly string[], id: string, isOn: boolean): readonly string[] {
  return [...ids.filter((other) => other !== id), ...(isOn ? [id] : [])];
}

export function setFavorite(roomId: string, isOn: boolean): LayoutChange {
  return (layout) => ({ ...layout, favorites: toggle(layout.favorites, roomId, isOn) });
}

/** Creates the section if needed. An empty name returns the room to its default section. */
export function moveRoom(roomId: string, name: string): LayoutChange {
  return (layout) => {
    const isNew = name !== "" && !layout.sections.some((section) => section.name === name);
    const sections = isNew ? [...layout.sections, { name, roomIds: [] }] : layout.sections;
    return {
      ...layout,
      // A favorite would not appear in the section.
      favorites: toggle(layout.favorites, roomId, false),
      sections: sections.map((section) => ({
        ...section,
        roomIds: toggle(section.roomIds, roomId, section.name === name),
      })),
    };
  };
}

export function updateSection(name: string, update: Partial<SidebarSection>): LayoutChange {
  return (layout) => ({
    ...layout,
    sections: layout.sections.map((section) =>
      section.name === name ? { ...section, ...update } : section,
    ),
  });
}

export function deleteSection(name: string): LayoutChange {
  return (layout) => ({
    ...layout,
    sections: layout.sections.filter((section) => section.name !== name),
  });
}

/** Undoes `deleteSection`. A room that has moved elsewhere since then stays there. */
export function restoreSection(section: SidebarSection, index: number): LayoutChange {
  return (layout) => {
    const sections = [...layout.sections];
    const placed = new Set([...layout.favorites, ...sections.flatMap(({ roomIds }) => roomIds)]);
    if (!sections.some(({ name }) => name === section.name)) {
      const roomIds = section.roomIds.filter((roomId) => !placed.has(roomId));
      sections.splice(index, 0, { ...section, roomIds });
    }
    return { ...layout, sections };
  };
}

export function moveSection(name: string, step: -1 | 1): LayoutChange {
  return (layout) => {
    const sections = [...layout.sections];
    const index = sections.findIndex((section) => section.name === name);
    if (index >= 0) {
      sections.splice(Math.max(index + step, 0), 0, ...sections.splice(index, 1));
    }
    return { ...layout, sections };
  };
}
