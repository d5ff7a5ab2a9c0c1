import { PathExt } from "@jupyterlab/coreutils";
import { element } from "../../dom.js";
import { saveBlob } from "../../download.js";
import { isStaticSite } from "../hosting/static-site.js";
import { withNewKernel } from "../kernels/kernel.js";
import { actions, showModal } from "../ui/dialog.js";
import { button, mainButton } from "../ui/elements.js";
import { waitWhile } from "../waiting.js";
import { REPORT_FILE, reportBody, reportHead } from "./report-text.js";

/** @import {Protocol} from "../kernels/protocol.js" */

const WHAT_TO_SAY = "Say what went wrong and what you expected, because the file does not record that.";
const NEXT_STEP = "Attach the file to an issue in the course's repository, or give it to your instructor.";
const NEXT_STEP_IN_CLASS = "This is assigned work, so give the file to your instructor, and do not publish it.";

/**
 * Shows a report about the open page, and offers to download it. That works at once, even if no kernel ever responds.
 * @param {import("@jupyterlab/services").ServiceManager.IManager} services
 * @param {import("../course.js").Course} course
 * @param {import("../navigation/navigator.js").Navigator} navigator
 */
export async function reportProblem(services, course, { currentLesson: lesson, currentPath: path }) {
  const head = reportHead({
    Version: course.outline?.version,
    Build: course.outline?.build,
    Application: isStaticSite() ? "static site" : "JupyterLab",
    Page: path && PathExt.relative(course.root, path),
    Simulator: lesson && (lesson.interruption ?? (lesson.protocol ? "running" : "starting")),
  });
  const isAssigned = course.assignments.some(({ items }) => items.some((item) => item.path === path));
  const { text, contents, status } = showReport(head, isAssigned ? NEXT_STEP_IN_CLASS : NEXT_STEP);
  if (!lesson) {
    status.textContent = "Your own notebooks are not included.";
    return;
  }
  contents.append(element("li", {}, "Whether the simulator runs."));
  status.textContent = "Collecting your log…";
  await waitWhile(() => lesson.isStarting && status.isConnected); // A second Python would slow the first one down.
  if (!status.isConnected) return;
  const { protocol, reportRequest } = lesson;
  /** @param {Protocol} kernel */
  const ask = (kernel) => kernel.ask("report", reportRequest);
  const askOwnKernel = protocol ? () => lesson.sendEdits().then(() => ask(protocol)) : undefined;
  try {
    const body = await reportBody(askOwnKernel, () => withNewKernel(services, course.root, ask));
    text.append(body.text);
    contents.append(...body.contents.map((sentence) => element("li", {}, sentence)));
    status.textContent = body.contents.length ? "The file is complete." : "No task is open, so there is no log.";
  } catch (error) {
    console.warn("k8scourse: no log for the report", error);
    status.textContent = "Your log could not be read. The file is useful without it.";
  }
}

/**
 * Opens the dialog, and returns the parts that change when the log arrives.
 * @param {string} head
 * @param {string} nextStep
 */
function showReport(head, nextStep) {
  const text = element("pre", { tabIndex: 0, role: "region", "aria-label": "Text of the file", autofocus: true }, head);
  const contents = element("ul", {}, element("li", {}, "The version of the course, and the name of the open page."));
  const status = element("small", { role: "status" });
  const onclick = () => saveBlob(REPORT_FILE, new Blob([text.textContent], { type: "text/plain" }));
  const dialog = showModal(
    "Report a problem",
    "Nothing is sent. This is the whole file, with your commands as you typed them.",
    element("div", { className: "k8s-report" }, element("b", {}, "The file contains:"), contents, text),
    element("p", {}, `${nextStep} ${WHAT_TO_SAY}`),
    actions(status, button("Close", { onclick: () => dialog.close() }), mainButton("Download the file", { onclick })),
  );
  return { text, contents, status };
}
