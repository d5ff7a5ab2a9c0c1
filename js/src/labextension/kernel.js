const COMM_TARGET = "k8scourse.editor";
export const LOAD_COURSE = '__import__("k8scourse").load_ipython_extension(get_ipython())';
const TIMEOUT_MS = 15000;
export const QUIET = { store_history: false, stop_on_error: false, allow_stdin: false };

/** @param {import("@jupyterlab/services").Kernel.IKernelConnection} kernel */
export const runSilently = (kernel, code) => kernel.requestExecute({ code, silent: true, ...QUIET });

/** Runs a line magic. `line` is passed as a string, so it cannot be taken for Python. */
export const runMagic = (kernel, name, line) =>
  runSilently(kernel, `get_ipython().run_line_magic("${name}", ${JSON.stringify(line)});`);

/** The open comm of each kernel connection. @type {WeakMap<object, Promise<any>>} */
const comms = new WeakMap();
/** @type {Map<number, (response: any) => void>} */
const pending = new Map();
let lastId = 0;

/** Sends a request to the language service. Resolves to null if the kernel does not respond. */
export async function askKernel(kernel, kind, request) {
  if (!comms.has(kernel))
    comms.set(
      kernel,
      connect(kernel).catch(() => null),
    );
  const comm = await comms.get(kernel);
  if (!comm || comm.isDisposed) return null;
  const id = ++lastId;
  return new Promise((resolve) => {
    pending.set(id, resolve);
    setTimeout(resolve, TIMEOUT_MS, null);
    comm.send({ id, kind, ...request });
  }).finally(() => pending.delete(id));
}

/** @param {import("@jupyterlab/services").Kernel.IKernelConnection} kernel */
async function connect(kernel) {
  kernel.statusChanged.connect(function forget(_kernel, status) {
    if (!status.endsWith("restarting")) return;
    comms.delete(kernel);
    kernel.statusChanged.disconnect(forget);
  });
  const reply = await runSilently(kernel, LOAD_COURSE).done;
  if (reply.content.status !== "ok") return null;
  const comm = kernel.createComm(COMM_TARGET);
  comm.onMsg = ({ content }) => pending.get(Number(content.data.id))?.(content.data);
  await comm.open({}).done;
  return comm;
}
