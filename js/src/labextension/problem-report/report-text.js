// The page's part of a problem report. k8scourse/course/problem_report/ writes the rest, and reads all of it.

/** @import {ReportBody} from "../../messages.js" */

/** GitHub accepts this extension as an attachment. */
export const REPORT_FILE = "k8scourse-problem.txt";
/** How long the lesson's own kernel may take. It can be busy with the very command that is being reported. */
const PATIENCE_MS = 5000;

/** Returns the beginning of a report. Empty fields are left out. @param {Record<string, string | undefined>} fields */
export function reportHead(fields) {
  const lines = ["k8scourse problem report", `# To replay it, run: k8scourse work replay ${REPORT_FILE}`];
  for (const [name, value] of Object.entries(fields)) if (value) lines.push(`${name}: ${value}`);
  return `${lines.join("\n")}\n`;
}

/**
 * Resolves to the rest of a report. The lesson's kernel knows more, but a new one can read every saved log.
 * @param {(() => Promise<ReportBody>) | undefined} askOwnKernel
 * @param {() => Promise<ReportBody>} askNewKernel
 * @returns {Promise<ReportBody>}
 */
export async function reportBody(askOwnKernel, askNewKernel) {
  if (!askOwnKernel) return askNewKernel();
  const own = askOwnKernel();
  const timeout = new Promise((resolve) => setTimeout(resolve, PATIENCE_MS));
  const body = await Promise.race([own.catch(() => null), timeout]);
  return body ?? Promise.any([own, askNewKernel()]);
}
