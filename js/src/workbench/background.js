const TICK_MS = 1000;
/** The quiet time after the user's input before goals and pictures are brought up to date. */
const QUIET_MS = 150;
/** The clock stops by itself when nobody has used the page for this long, so that an idle server can shut down. */
const AWAY_MS = 600000;

/**
 * Runs the clock, and lets the kernel update goals and pictures while the user is not waiting for it.
 *
 * The kernel does one thing at a time, so it gets this work in small pieces, and none while a command is being typed.
 */
export class Background {
  #timer = 0;
  #isWorking = false;
  #lastInput = Date.now();
  #isOnScreen = false;

  /**
   * @param {HTMLElement} root
   * @param {import("./connection.js").Connection} connection
   * @param {{isBusy: () => boolean, isTyping: () => boolean}} user
   */
  constructor(root, connection, user) {
    this.root = root;
    this.connection = connection;
    this.user = user;
    this.observer = new IntersectionObserver(
      (entries) => (this.#isOnScreen = entries[entries.length - 1].isIntersecting),
    );
    this.observer.observe(root);
    this.interval = setInterval(() => this.#tick(), TICK_MS);
    this.noteInput = () => (this.#lastInput = Date.now());
    for (const type of ["keydown", "pointermove"]) document.addEventListener(type, this.noteInput, true);
  }

  /** Called when the kernel reports that something is out of date. `isAwaited` means that the user has asked for it. */
  schedule(isAwaited = false) {
    clearTimeout(this.#timer);
    if (!this.#isWorking) this.#timer = setTimeout(() => this.#work(), isAwaited ? 0 : QUIET_MS);
  }

  dispose() {
    clearTimeout(this.#timer);
    clearInterval(this.interval);
    this.observer.disconnect();
    for (const type of ["keydown", "pointermove"]) document.removeEventListener(type, this.noteInput, true);
  }

  #tick() {
    const isUsable = this.#isOnScreen && !document.hidden && !this.root.closest("[inert]");
    const isWatched = isUsable && Date.now() - this.#lastInput < AWAY_MS;
    if (!isWatched || this.connection.pending || this.user.isBusy()) return;
    // A paused workbench still asks, to notice a stopped kernel and changes from other windows.
    void this.connection.send("tick");
  }

  async #work() {
    this.#isWorking = true;
    let isStale = true;
    while (isStale && !this.connection.pending && !this.user.isTyping()) {
      isStale = (await this.connection.send("update"))?.stale ?? false;
    }
    this.#isWorking = false;
    if (isStale) this.schedule();
  }
}
