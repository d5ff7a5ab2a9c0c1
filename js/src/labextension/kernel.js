import { KernelMessage } from "@jupyterlab/services";
import { Protocol } from "./protocol.js";

/** @import {Kernel} from "@jupyterlab/services" */

const COMM_TARGET = "k8scourse.lesson";
const LOAD_COURSE = { code: "%load_ext k8scourse", silent: true, stop_on_error: false, allow_stdin: false };

/** @type {WeakMap<Kernel.IKernelConnection, Protocol>} */
const protocols = new WeakMap();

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

/** Returns whether a message from the kernel says that another client has opened a lesson there. */
export const isOpenedElsewhere = ({ header, parent_header, content }, kernel) =>
  header.msg_type === "comm_msg" && content.data?.kind === "open" && parent_header.session !== kernel?.clientId;

/**
 * The comm's messages are sent directly. `createComm` would move them to a subshell, where they could overtake cells.
 * @param {Kernel.IKernelConnection} kernel
 */
function connect(kernel) {
  const id = `${kernel.clientId}-${Math.random().toString(36).slice(2)}`;
  const send = (msgType, content) => {
    const options = { msgType, channel: "shell", session: kernel.clientId, content: { comm_id: id, ...content } };
    const message = /** @type {any} */ (KernelMessage.createMessage(/** @type {any} */ (options)));
    kernel.sendShellMessage(message, false);
  };
  const protocol = new Protocol((data) => send("comm_msg", { data }));
  kernel.iopubMessage.connect((_, { header, content }) => {
    const { comm_id, data } = /** @type {KernelMessage.ICommMsgMsg["content"]} */ (content);
    if (header.msg_type === "comm_msg" && comm_id === id) protocol.receive(/** @type {any} */ (data));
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
