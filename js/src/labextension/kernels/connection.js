import { KernelAPI } from "@jupyterlab/services";
import { isStaticSite } from "../hosting/static-site.js";

/** @import {Kernel} from "@jupyterlab/services" */
/** @typedef {"stopped" | "refused" | "elsewhere"} Loss */

/** A kernel that does not answer a trivial request in this time is replaced when the learner asks to reconnect. */
const STUCK_MS = 5000;
/** A new kernel that is silent for this long is replaced, once. If another process has taken its port, it never answers. */
export const SILENT_MS = 20000;

/** Follows the kernel of a notebook through restarts and lost connections. */
export class KernelConnection {
  /**
   * The kernel, if it is ready for the course's commands.
   * @type {Kernel.IKernelConnection | null}
   */
  kernel = null;
  #session;
  #listener;
  /** The name of the last kernel, or undefined if there has been none. @type {string | undefined} */
  #kernelName;
  /** The ID of the last kernel that was ready. @type {string | undefined} */
  #kernelId;
  #isReconnecting = false;
  #isReleased = false;
  #hasCrashed = false;
  #isWatchingStart = false;
  /** Whether the first kernel is still awaited. If it fails, it is replaced without a notice, because it has no work. */
  #mayReplace = true;

  /**
   * @param {import("@jupyterlab/apputils").ISessionContext} session
   * @param {object} listener
   * @param {(kernel: Kernel.IKernelConnection) => void} listener.ready Called once for each connection or restart.
   * @param {() => void} listener.waiting Called when the kernel is gone, and one is on its way.
   * @param {(cause: Loss) => void} listener.lost Called when there is no kernel, and only `reconnect` can bring one.
   */
  constructor(session, listener) {
    this.#session = session;
    this.#listener = listener;
    this.#setReleased(false);
    for (const signal of [session.kernelChanged, session.statusChanged, session.connectionStatusChanged]) {
      signal.connect(() => this.follow());
    }
  }

  /** Whether there has been a kernel, and there is none now. */
  get isInterrupted() {
    return !this.kernel && Boolean(this.#kernelName);
  }

  /** Tells the listener what has become of the kernel. */
  follow() {
    if (this.#session.isDisposed || this.#isReconnecting || this.#isReleased || this.#hasCrashed) return;
    const kernel = this.#session.session?.kernel;
    if (kernel && this.#mayReplace && !this.#isWatchingStart) this.#watchStart(kernel);
    const hasEnded = kernel ? kernel.isDisposed : Boolean(this.#session.prevKernelName);
    if (hasEnded && this.#mayReplace) {
      // A notebook that is opened again at once can get the kernel that its last visit is shutting down.
      void this.reconnect();
    } else if (kernel?.status === "autorestarting") {
      // The server starts a new kernel, but the lesson's cluster must not begin again without a notice.
      this.#hasCrashed = true;
      this.#lose("stopped");
    } else if (kernel?.status === "restarting") {
      this.#wait();
    } else if (kernel?.connectionStatus === "connected" && kernel.status !== "dead") {
      if (kernel.status === "idle" && kernel !== this.kernel) this.#use(kernel);
    } else if (
      this.kernel ||
      hasEnded ||
      (this.#kernelName && (!kernel || kernel.connectionStatus === "disconnected"))
    ) {
      this.#lose("stopped");
    } else if (!kernel && this.#session.isReady) {
      this.#lose("refused");
    }
  }

  /** @param {Kernel.IKernelConnection} kernel */
  #watchStart(kernel) {
    this.#isWatchingStart = true;
    kernel.disposed.connect(() => queueMicrotask(() => this.follow()));
    const isAwaited = () => this.#mayReplace && !this.#isReleased && !this.#session.isDisposed;
    setTimeout(async () => {
      if (isAwaited() && (await this.#hasNeverAnswered(kernel)) && isAwaited()) await this.reconnect();
    }, SILENT_MS);
  }

  /**
   * Resolves to whether neither this page nor the server has heard from a kernel, which therefore has no work.
   * Restarting it would not help, because it would keep its ports.
   * @param {Kernel.IKernelConnection} kernel
   */
  async #hasNeverAnswered({ id, serverSettings }) {
    if (id === this.#kernelId || isStaticSite()) return false; // The site's Python can need minutes to load.
    const model = await KernelAPI.getKernelModel(id, serverSettings).catch(() => undefined);
    return model?.execution_state === "starting";
  }

  /** @param {Kernel.IKernelConnection} kernel */
  #use(kernel) {
    this.#mayReplace = false;
    this.kernel = kernel;
    this.#kernelName = kernel.name;
    this.#kernelId = kernel.id;
    this.#listener.ready(kernel);
  }

  /** Leaves the kernel to another browser tab until `reconnect`, and does not shut it down with the notebook. */
  release() {
    this.#setReleased(true);
    this.#lose("elsewhere");
  }

  /** @param {boolean} isReleased */
  #setReleased(isReleased) {
    this.#isReleased = isReleased;
    this.#session.kernelPreference = { ...this.#session.kernelPreference, shutdownOnDispose: !isReleased };
  }

  /** Connects again, to a new kernel if the notebook has lost its own, or that one has never answered. */
  async reconnect() {
    const session = this.#session;
    if (this.#isReconnecting) return;
    this.#setReleased(false);
    await this.#replaceConnection(async () => {
      // This ends a session that the server no longer has. The first call may only join a request that is under way,
      // whose response is from before the loss.
      await session.sessionManager.refreshRunning();
      await session.sessionManager.refreshRunning();
      const kernel = session.session?.kernel;
      if (!kernel || kernel.isDisposed || kernel.status === "dead" || (await this.#hasNeverAnswered(kernel))) {
        const name = this.#kernelName || session.prevKernelName || session.specsManager.specs?.default;
        await session.changeKernel({ name });
      } else if (kernel.connectionStatus !== "connected") {
        await kernel.reconnect();
      }
    });
  }

  /** Reconnects, and restarts the kernel if it does not respond. */
  async revive() {
    const kernel = this.#session.session?.kernel;
    if (kernel?.connectionStatus !== "connected" || kernel.status === "dead") return this.reconnect();
    this.#wait();
    const timeout = new Promise((resolve) => setTimeout(resolve, STUCK_MS));
    const reply = await Promise.race([kernel.requestKernelInfo().catch(() => {}), timeout]);
    return reply || (await this.#hasNeverAnswered(kernel)) ? this.reconnect() : this.restart();
  }

  async restart() {
    if (!this.#session.session?.kernel || this.#isReleased) return this.reconnect();
    await this.#replaceConnection(() => this.#session.restartKernel());
  }

  /**
   * The connection drops during `action`, which is no reason to report a failure.
   * @param {() => Promise<unknown>} action
   */
  async #replaceConnection(action) {
    this.#hasCrashed = false;
    this.#mayReplace = false;
    this.#isReconnecting = true;
    this.#wait();
    await action().catch((error) => console.warn("k8scourse: cannot reconnect", error));
    this.#isReconnecting = false;
    this.follow();
  }

  /** @param {Loss} cause */
  #lose(cause) {
    this.kernel = null;
    this.#listener.lost(cause);
  }

  #wait() {
    this.kernel = null;
    this.#listener.waiting();
  }
}
