import { ILabShell, ITreePathUpdater } from "@jupyterlab/application";
import { PageConfig } from "@jupyterlab/coreutils";
import { INotebookTracker } from "@jupyterlab/notebook";
import { Dock } from "../docks/dock.js";
import { isStaticSite } from "../hosting/static-site.js";

/** While a dock has the focus, JupyterLab would put a folder in the address, which a second tab opens without a lesson. */
export const addressPlugin = {
  id: "k8scourse:address",
  description: "Keeps a lesson in the page's address while its workbench has the focus.",
  autoStart: true,
  requires: [INotebookTracker],
  optional: [ILabShell, ITreePathUpdater],
  /**
   * @param {unknown} _app
   * @param {INotebookTracker} notebooks
   * @param {ILabShell | null} shell
   * @param {ITreePathUpdater | null} updateTreePath
   */
  activate(_app, notebooks, shell, updateTreePath) {
    if (!shell || !updateTreePath || isStaticSite()) return;
    const update = () => {
      const path = notebooks.currentWidget?.context.path;
      if (path && shell.currentWidget instanceof Dock) updateTreePath(path);
    };
    shell.currentChanged.connect(update);
    notebooks.currentChanged.connect(update);
  },
};

/**
 * Opens the page that Back or Forward leads to. JupyterLab puts each one in the address, but reads that only at its start.
 * @param {import("../course.js").Course} course
 * @param {import("./navigator.js").Navigator} navigator
 */
export function followHistory(course, navigator) {
  addEventListener("popstate", () => {
    const address = location.pathname.slice(new URL(PageConfig.getBaseUrl()).pathname.length);
    const path = decodeURIComponent(/\/tree\/(.*)/.exec(address)?.[1] ?? "");
    if (course.pageAt(path) && path !== navigator.currentPath) void navigator.open(path);
  });
}

const LINK_PARAMETER = "k8scourse";

/** What the address named when the page was loaded. JupyterLab rewrites it while it restores the last visit. */
export const arrival = {
  path: PageConfig.getOption("treePath"),
  /** The value in `lab?k8scourse=PAGE`, which names a page in whichever folder the learner has the course, or null. */
  page: new URLSearchParams(location.search).get(LINK_PARAMETER),
  /** The options with which the first experiment opens, such as "2,0", or "". */
  setting: /^[\d,]+$/.exec(new URLSearchParams(location.search).get("setting") ?? "")?.[0] ?? "",
  isReload: performance.getEntriesByType("navigation").some((entry) => "type" in entry && entry.type === "reload"),
};
