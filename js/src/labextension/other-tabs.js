import { PageConfig } from "@jupyterlab/coreutils";
import { isOpenedElsewhere } from "./kernel.js";

/**
 * Notices when a lesson is opened somewhere else. Two copies would replace each other's workbenches, and overwrite
 * each other's notebook.
 */
export class OtherTabs {
  #channel;

  /**
   * @param {import("@jupyterlab/notebook").NotebookPanel} panel
   * @param {() => void} onClaimed Called when another tab has taken the lesson over.
   */
  constructor(panel, onClaimed) {
    this.#channel = new BroadcastChannel(`k8scourse:${PageConfig.getBaseUrl()}:${panel.context.path}`);
    this.#channel.onmessage = onClaimed;
    panel.disposed.connect(() => this.#channel.close());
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
