import { PageConfig } from "@jupyterlab/coreutils";
import { isOpenedElsewhere } from "./kernel.js";

/** @param {string} path */
const sharedName = (path) => `k8scourse:${PageConfig.getBaseUrl()}:${path}`;

/**
 * Returns whether a tab of this browser is known to show a lesson. The server's count of connections can be too low, and
 * the static site has none. Browsers offer the locks for this only with HTTPS and on localhost.
 * @param {string} path
 */
export async function isOpenInAnyTab(path) {
  const locks = await navigator.locks?.query();
  return Boolean(locks?.held?.some(({ name }) => name === sharedName(path)));
}

/**
 * Notices when a lesson is opened somewhere else. Two tabs would replace each other's workbenches, and overwrite
 * each other's notebook.
 */
export class OtherTabs {
  #channel;

  /**
   * @param {import("@jupyterlab/notebook").NotebookPanel} panel
   * @param {() => void} onClaimed Called when another tab has taken the lesson over.
   */
  constructor(panel, onClaimed) {
    this.#channel = new BroadcastChannel(sharedName(panel.context.path));
    this.#channel.onmessage = onClaimed;
    panel.disposed.connect(() => this.#channel.close());
    const closed = new Promise((resolve) => panel.disposed.connect(resolve));
    void navigator.locks?.request(sharedName(panel.context.path), { mode: "shared" }, () => closed);
    // Another browser is not on that channel, but it uses the same kernel.
    panel.sessionContext.iopubMessage.connect(({ session }, message) => {
      if (isOpenedElsewhere(message, session?.kernel)) onClaimed();
    });
  }

  /** Tells the other tabs that this one shows the lesson now. */
  claim() {
    this.#channel.postMessage("claimed");
  }
}
