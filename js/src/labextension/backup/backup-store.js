// The browser's database of backups. localStorage is too small for them, and the queue of edits needs its room.

const DATABASE = "k8scourse";
/** Browsers have stored their backups under this name, so it must not change. */
const STORE = "copies";

/**
 * @typedef {object} Backup The archive of Download my work, as it was at one time.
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
 * @param {Partial<Backup>} record
 * @returns {record is Backup}
 */
function isBackup(record) {
  const { folderId, course, time, solved, archive, notes } = record;
  const hasTexts =
    Array.isArray(notes) && [folderId, course, archive, ...notes].every((one) => typeof one === "string");
  return (
    hasTexts && Number.isSafeInteger(solved) && typeof time === "number" && !Number.isNaN(new Date(time).getTime())
  );
}

export const backupStore = {
  /** Resolves to the backups, newest first, or to none if the storage is blocked. */
  async list() {
    /** @type {Partial<Backup>[]} */
    const records = await transact("readonly", (store) => store.getAll()).catch(() => []);
    return records.filter(isBackup).sort((first, second) => second.time - first.time);
  },
  /** @param {Backup} backup */
  async put(backup) {
    await transact("readwrite", (store) => store.put(backup));
  },
  /** @param {Backup} backup */
  async delete({ folderId }) {
    await transact("readwrite", (store) => store.delete(folderId));
  },
};
