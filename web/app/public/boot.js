// Applies the saved theme and language before the first paint, to avoid a flash. The keys and
// values must match those that the app stores.
(() => {
  const root = document.documentElement;
  let theme = null;
  let language = null;
  try {
    theme = localStorage.getItem("kodama.theme");
    language = localStorage.getItem("kodama.language");
  } catch {
    // Storage is disabled, so use the browser's preferences.
  }
  const dark =
    theme === "dark" || (theme !== "light" && matchMedia("(prefers-color-scheme: dark)").matches);
  root.dataset.theme = dark ? "dark" : "light";
  const offered = [language, ...navigator.languages].map((tag) =>
    (tag ?? "").slice(0, 2).toLowerCase(),
  );
  root.lang = offered.find((tag) => tag === "ja" || tag === "en") ?? "en";
})();
