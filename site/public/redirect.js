// Runs in the pages of src/redirects.js. A section that moved to another page has its own link.
const section = document.getElementById(location.hash.slice(1));
location.replace(section?.href ?? document.links[0].href + location.hash);
