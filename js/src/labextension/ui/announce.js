import { Notification, showErrorMessage } from "@jupyterlab/apputils";
import { messageOf } from "../../errors.js";

/**
 * Shows `message` while `action` runs. Returns its result, or null after showing why it failed.
 * @template Result
 * @param {string} message
 * @param {string} failure The title above the reason.
 * @param {() => Promise<Result>} action
 */
export async function announce(message, failure, action) {
  const id = Notification.emit(message, "in-progress", { autoClose: false });
  try {
    return await action();
  } catch (error) {
    void showErrorMessage(failure, messageOf(error));
    return null;
  } finally {
    Notification.dismiss(id);
  }
}
