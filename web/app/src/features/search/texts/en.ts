export const texts = {
  "search.title": "Search",
  "search.field": "People, conversations and messages",
  "switcher.title": "Go to a conversation",
  "switcher.recent": "Recent conversations",
  "switcher.search": "Search messages",
  "switcher.searchFor": "Search messages for “{query}”",
  "search.clear": "Clear search",
} as const;
