// Applies the saved theme before the first paint, to avoid a flash.
(() => {
  let theme = null;

  try {
    theme = localStorage.getItem("kodama.theme");
  } catch {
    // Storage is disabled, so use the browser's preferences.
  }
  const dark =
    theme === "dark" || (theme !== "light" && matchMedia("(prefers-color-scheme: dark)").matches);
  document.documentElement.dataset.theme = dark ? "dark" : "light";
})();
