const RUNNING = /\/api\/(?:kernels|sessions)(\/[^/]+)?$/;

/**
 * Keeps an outdated list of kernels or sessions from reaching JupyterLab, which disconnects from all that a list lacks.
 * A list is outdated if this page has started or changed a session while the list was on its way. That is common,
 * because closing one lesson asks for the lists, and opening the next one starts a kernel.
 * @param {import("@jupyterlab/services").ServerConnection.ISettings} settings
 */
export function keepListsCurrent(settings) {
  const send = settings.fetch;
  let changes = 0;

  /** @param {Request} request */
  const list = async (request) => {
    const before = changes;
    const response = await send(request);
    return changes === before ? response : fetchCurrent(request);
  };
  /** @type {typeof send} */
  const fetchCurrent = (request, init) => {
    if (!(request instanceof Request)) return send(request, init);
    const [isAboutRunning, id] = RUNNING.exec(new URL(request.url).pathname) ?? [];
    if (!isAboutRunning) return send(request, init);
    if (request.method === "GET") return id ? send(request) : list(request);
    return send(request).finally(() => changes++);
  };
  Object.assign(settings, { fetch: fetchCurrent });
}
