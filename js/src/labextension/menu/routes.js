// The choice of a route, as the start page and the Course menu offer it, and what a route's last page shows.
import { element, findAll } from "../../dom.js";
import { redraw } from "../../redraw.js";

/** @import {Course} from "../course.js" */
/** @import {Route} from "../files.js" */

/**
 * The menu's choice, which takes only one line.
 * @param {Course} course
 */
export function routeSelect(course) {
  const options = course.routes.map((route) =>
    element(
      "option",
      { value: route.name, selected: route === course.route },
      [route.title, route.duration].filter(Boolean).join(" · "),
    ),
  );
  const select = element("select", { "aria-label": "Your route", "data-key": "route" }, options);
  select.addEventListener("change", (event) => {
    course.route = course.routes[/** @type {HTMLSelectElement} */ (event.target).selectedIndex];
  });
  return select;
}

/**
 * Makes a choice of the start page's list of routes, or brings that choice up to date.
 * @param {HTMLElement} page
 * @param {Course} course
 */
export function offerRoutes(page, course) {
  const list = page.querySelector("ul.k8s-routes");
  if (list) {
    const group = element("div", { className: "k8s-routes", role: "radiogroup", "aria-label": "Your route" });
    // The notebook would take a double click for a request to edit the cell.
    group.addEventListener("dblclick", (event) => event.stopPropagation());
    list.replaceWith(group);
  }
  const [group] = findAll(page, "div.k8s-routes");
  if (!group || group.dataset.route === course.route.name) return;
  group.dataset.route = course.route.name;
  /** @param {Route} route */
  const card = (route) =>
    element(
      "label",
      {},
      element("input", {
        type: "radio",
        name: "k8s-route",
        "data-key": route.name,
        // The notebook's shortcuts for the arrow keys match the focused element, before any that contains it.
        "data-lm-suppress-shortcuts": true,
        checked: route === course.route,
        onchange: () => (course.route = route),
      }),
      element("b", {}, route.title),
      element("small", {}, route.duration && `about ${route.duration}`),
      element("span", {}, route.about),
    );
  redraw(group, course.routes.map(card));
}

/**
 * Ticks each ability on a route's last page whose lesson the learner has finished. The others stay plain links.
 * @param {HTMLElement} page
 * @param {Course} course
 */
export function tickAbilities(page, course) {
  const heading = 'h2:is([id="What-this-route-teaches"], [data-jupyter-id="What-this-route-teaches"])';
  const finished = course.steps.filter((step) => {
    const tasks = step.tasks.filter((task) => !task.is_incident);
    return step.tasks.length > 0 && (tasks.length > 0 ? tasks : step.tasks).every(course.isSolved);
  });
  for (const item of findAll(page, `${heading} + ul > li`)) {
    const address = item.querySelector("a")?.getAttribute("href")?.split(/[?#]/)[0] ?? "";
    const file = address.split("/").slice(-2).join("/");
    const isDone = Boolean(file) && finished.some(({ path }) => path.endsWith(`/${file}`));
    item.classList.toggle("k8s-ability", true);
    item.toggleAttribute("data-done", isDone);
  }
}
