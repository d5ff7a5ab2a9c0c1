// The pictures that are stored in the lessons choose their colors by JupyterLab's attribute.
const darkScheme = matchMedia("(prefers-color-scheme: dark)");
const followScheme = () => {
  document.documentElement.dataset.jpThemeLight = !darkScheme.matches;
};
darkScheme.addEventListener("change", followScheme);
followScheme();

// The theme gives its search dialog no name.
document.querySelector(".md-search")?.setAttribute("aria-label", "Search");
