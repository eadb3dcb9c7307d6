/** The oldest supported browsers, by their names in MDN's compatibility data. */
export const MINIMUM_VERSIONS = {
  chrome: "111",
  chrome_android: "111",
  edge: "111",
  firefox: "128",
  safari: "16.4",
  safari_ios: "16.4",
} as const;

const { chrome, edge, firefox, safari, safari_ios } = MINIMUM_VERSIONS;

/** Vite compiles newer JavaScript and CSS syntax down to these targets. */
export const BUILD_TARGET = [
  `chrome${chrome}`,
  `edge${edge}`,
  `firefox${firefox}`,
  `safari${safari}`,
  `ios${safari_ios}`,
];
