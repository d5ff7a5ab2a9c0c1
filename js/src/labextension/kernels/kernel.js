import { PathExt } from "@jupyterlab/coreutils";
import { KernelMessage } from "@jupyterlab/services";
import { resultWhile } from "../waiting.js";
import { Protocol } from "./protocol.js";

/** @import {Kernel} from "@jupyterlab/services" */
/** @import {NumberedMessage} from "../../messages.js" */

const COMM_TARGET = "k8scourse.lesson";
const LOAD_COURSE = { code: "%load_ext k8scourse", silent: true, stop_on_error: false, allow_stdin: false };

const ONE_ACTION_NAME = "My work";
/** In a busy browser, Python can need minutes to start. If its download has failed, it never does. */
export const MAX_START_MS = 300000;

/**
 * Whether a session is from `withNewKernel`, which cannot stop it if the page leaves in the meantime.
 * @param {{name: string, type: string}} session
 */
export const isForOneAction = ({ name, type }) => name === ONE_ACTION_NAME && type === "console";

/** @type {WeakMap<Kernel.IKernelConnection, Protocol>} */
const protocols = new WeakMap();

/** @param {unknown} content that of a `comm_msg` */
const commContent = (content) => /** @type {{comm_id: string, data: NumberedMessage}} */ (content);

/**
 * Returns the open protocol of a kernel, and loads the course there first if there is none.
 * @param {Kernel.IKernelConnection} kernel
 */
export function protocolOf(kernel) {
  const known = protocols.get(kernel);
  if (known && !known.isClosed) return known;
  const protocol = connect(kernel);
  protocols.set(kernel, protocol);
  return protocol;
}

/**
 * Starts a kernel for one action, and returns the action's result.
 * @template Result
 * @param {import("@jupyterlab/services").ServiceManager.IManager} services
 * @param {string | null} root The working folder to run in, or null for the server's top folder.
 * @param {(protocol: Protocol) => Promise<Result>} action
 */
export async function withNewKernel({ sessions, kernelspecs }, root, action) {
  await kernelspecs.ready;
  const session = await sessions.startNew({
    path: PathExt.join(root === null ? "" : PathExt.join(root, "notebooks"), `transfer-${Date.now()}`),
    name: ONE_ACTION_NAME,
    type: "console",
    // The lessons name this kernel. On a shared hub, the default may be another language.
    kernel: { name: kernelspecs.specs?.kernelspecs.python3?.name ?? kernelspecs.specs?.default },
  });
  try {
    const { kernel } = session;
    const start = Date.now();
    const isStarting = () => kernel?.status !== "dead" && Date.now() - start < MAX_START_MS;
    if (!kernel || !(await resultWhile(kernel.info, isStarting)))
      throw new Error("The simulator did not start. Try again.");
    const protocol = protocolOf(kernel);
    protocol.onSlow = (isSlow) => isSlow && protocol.close("The simulator does not respond. Try again.");
    return await action(protocol);
  } finally {
    void session.shutdown();
  }
}

/**
 * Returns whether a message from the kernel says that another client has opened a lesson there.
 * @param {KernelMessage.IMessage} message
 * @param {Kernel.IKernelConnection | null | undefined} kernel
 */
export const isOpenedElsewhere = ({ header, parent_header, content }, kernel) =>
  header.msg_type === "comm_msg" &&
  commContent(content).data?.kind === "open" &&
  parent_header.session !== kernel?.clientId;

/**
 * The comm's messages are sent directly. `createComm` would move them to a subshell, where they could overtake cells.
 * @param {Kernel.IKernelConnection} kernel
 */
function connect(kernel) {
  const id = `${kernel.clientId}-${Math.random().toString(36).slice(2)}`;
  /**
   * @param {"comm_open" | "comm_msg"} msgType
   * @param {{data: Partial<NumberedMessage>, target_name?: string}} content
   */
  const send = (msgType, content) => {
    const options = { msgType, channel: "shell", session: kernel.clientId, content: { comm_id: id, ...content } };
    const message = KernelMessage.createMessage(
      /** @type {KernelMessage.IOptions<KernelMessage.ICommMsgMsg<"shell">>} */ (options),
    );
    kernel.sendShellMessage(message, false);
  };
  const protocol = new Protocol((data) => send("comm_msg", { data }));
  kernel.iopubMessage.connect((_, { header, content }) => {
    const { comm_id, data } = commContent(content);
    if (header.msg_type === "comm_msg" && comm_id === id) protocol.receive(data);
  });
  kernel.statusChanged.connect((_, status) => {
    if (status === "dead" || status.endsWith("restarting")) protocol.close();
  });
  kernel.disposed.connect(() => protocol.close());
  try {
    kernel.requestExecute(LOAD_COURSE).done.then(
      ({ content }) => content.status === "error" && protocol.close(`The course did not load: ${content.evalue}`),
      () => protocol.close(),
    );
    send("comm_open", { target_name: COMM_TARGET, data: {} });
  } catch {
    protocol.close(); // The kernel is dead.
  }
  return protocol;
}

/**
 * Asks how many pages are connected to a kernel. A session's own count is that of the moment when it was first listed.
 * The result can be negative: Jupyter Server also subtracts a page that left while the kernel was still starting.
 * @param {import("@jupyterlab/services").Kernel.IManager} kernels
 * @param {string | undefined} id
 */
export async function connectionsOf(kernels, id) {
  await kernels.refreshRunning();
  return [...kernels.running()].find((kernel) => kernel.id === id)?.connections;
}
