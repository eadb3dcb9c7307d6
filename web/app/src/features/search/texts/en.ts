export const texts = {
  "search.title": "Search",
  "search.field": "People, conversations and messages",
  "search.clear": "Clear search",
} as const;
