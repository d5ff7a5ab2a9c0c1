// The browser's database of copies. localStorage is too small for them, and the queue of edits needs its room.

const DATABASE = "k8scourse";
const STORE = "copies";

/**
 * @typedef {object} Copy The archive of Download my work, as it was at one time.
 * @property {string} folderId
 * @property {string} course
 * @property {number} time
 * @property {number} solved
 * @property {string} archive In base64.
 * @property {readonly string[]} notes
 */

/**
 * Makes one request, and resolves to its result once that is on disk. Rejects if the storage is blocked or full.
 * @template Result
 * @param {IDBTransactionMode} mode
 * @param {(store: IDBObjectStore) => IDBRequest<Result>} makeRequest
 * @returns {Promise<Result>}
 */
async function transact(mode, makeRequest) {
  /** @type {IDBDatabase} */
  const database = await new Promise((resolve, reject) => {
    const opening = indexedDB.open(DATABASE, 1);
    opening.onupgradeneeded = () => opening.result.createObjectStore(STORE, { keyPath: "folderId" });
    opening.onsuccess = () => resolve(opening.result);
    opening.onerror = () => reject(opening.error);
  });
  try {
    return await new Promise((resolve, reject) => {
      const transaction = database.transaction(STORE, mode);
      const request = makeRequest(transaction.objectStore(STORE));
      transaction.oncomplete = () => resolve(request.result);
      transaction.onabort = () => reject(transaction.error);
    });
  } finally {
    database.close();
  }
}

/**
 * All repositories on one Binder share the browser's storage, so any of them may have written a record.
 * @param {Partial<Copy>} record
 * @returns {record is Copy}
 */
function isCopy(record) {
  const { folderId, course, time, solved, archive, notes } = record;
  const hasTexts =
    Array.isArray(notes) && [folderId, course, archive, ...notes].every((one) => typeof one === "string");
  return (
    hasTexts && Number.isSafeInteger(solved) && typeof time === "number" && !Number.isNaN(new Date(time).getTime())
  );
}

export const copyStore = {
  /** Resolves to the copies, newest first, or to none if the storage is blocked. */
  async list() {
    /** @type {Partial<Copy>[]} */
    const records = await transact("readonly", (store) => store.getAll()).catch(() => []);
    return records.filter(isCopy).sort((first, second) => second.time - first.time);
  },
  /** @param {Copy} copy */
  async put(copy) {
    await transact("readwrite", (store) => store.put(copy));
  },
  /** @param {Copy} copy */
  async delete({ folderId }) {
    await transact("readwrite", (store) => store.delete(folderId));
  },
};
