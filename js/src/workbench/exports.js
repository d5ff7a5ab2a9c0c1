// Recognizes the export of a real cluster before it leaves the browser, and cuts it into messages.

/** @import {EncodedFile} from "../messages.js" */

/** @typedef {{path: string, file: File | null}} Found a folder that is not read has no file */

const DATA_FILE = /\.(json|ya?ml)$/;
const ARCHIVE = /^[^/]*\.zip$/i;
/** What kubectl prints is a list. Only a server gives an object these fields, so a project's manifests lack them. */
const LIST = /^items:|^ {0,4}"items":|^\s*\[|^\{.*"items":/m;
const STORED = /\b(uid|resourceVersion)"?: ?["'\w*]/;
const HEAD_BYTES = 65536;
const MAX_EXAMINED = 200;
/** A Jupyter server accepts messages of 10 MB, and a proxy in front of it may accept less. */
const PART_BYTES = 600000;
const MAX_ARGUMENTS = 8192;

/**
 * Returns the files that can belong to an export. Of a folder, that leaves out the logs.
 * @param {Found[]} found
 */
export function exportFiles(found) {
  const files = found.flatMap(({ path, file }) => (file ? [{ path, file }] : []));
  return files.filter(({ path }) => !path.includes("/") || DATA_FILE.test(path));
}

/**
 * Resolves to the share of the YAML and JSON files that are lists from a cluster, or to 0 if none has an object of one.
 * @param {Found[]} found
 */
export async function exportedShare(found) {
  const heads = [];
  const files = exportFiles(found).sort((first, second) => second.file.size - first.file.size);
  for (const { path, file } of files.slice(0, MAX_EXAMINED)) {
    // What cannot be read is reported when it is added.
    heads.push(...(await (ARCHIVE.test(path) ? headsIn(file) : headOf(file).then((head) => [head])).catch(() => [])));
  }
  const lists = heads.filter((head) => LIST.test(head));
  return lists.some((head) => STORED.test(head) && head.includes("metadata")) ? lists.length / heads.length : 0;
}

/** Windows PowerShell writes UTF-16. @param {Blob} file */
const headOf = async (file) => (await file.slice(0, HEAD_BYTES).text()).replaceAll("\0", "");

/**
 * Resolves to the beginnings of the YAML and JSON files in a ZIP archive. The offsets are those of PKWARE's APPNOTE.
 * @param {File} archive
 */
async function headsIn(archive) {
  /** @type {(start: number, end?: number) => Promise<DataView<ArrayBuffer>>} */
  const view = async (start, end) => new DataView(await archive.slice(start, end).arrayBuffer());
  const tail = await view(-HEAD_BYTES);
  let end = tail.byteLength - 22;
  while (tail.getUint32(end, true) !== 0x06054b50) end--;
  const directory = await view(tail.getUint32(end + 16, true));
  const heads = [];
  for (let at = 0; directory.getUint32(at, true) === 0x02014b50 && heads.length < MAX_EXAMINED;) {
    const nameLength = directory.getUint16(at + 28, true);
    const name = new TextDecoder().decode(directory.buffer.slice(at + 46, at + 46 + nameLength));
    if (DATA_FILE.test(name) && !name.startsWith("__MACOSX/")) {
      const offset = directory.getUint32(at + 42, true);
      const header = await view(offset, offset + 30);
      const start = offset + 30 + header.getUint16(26, true) + header.getUint16(28, true);
      const data = archive.slice(start, start + directory.getUint32(at + 20, true));
      heads.push(await headOf(directory.getUint16(at + 10, true) ? await inflatedHead(data) : data));
    }
    at += 46 + nameLength + directory.getUint16(at + 30, true) + directory.getUint16(at + 32, true);
  }
  return heads;
}

/** @param {Blob} data */
async function inflatedHead(data) {
  const reader = data.stream().pipeThrough(new DecompressionStream("deflate-raw")).getReader();
  const { value } = await reader.read();
  await reader.cancel();
  return new Blob(value ? [value] : []);
}

/**
 * Yields the content of files in parts that each fit into a message, with the share that has been yielded.
 * @param {{path: string, file: File}[]} files
 * @returns {AsyncGenerator<{pieces: EncodedFile[], done: number}>}
 */
export async function* partsOf(files) {
  const total = files.reduce((sum, { file }) => sum + file.size, 0);
  let pieces = [];
  let size = 0;
  let sent = 0;
  for (const { path, file } of files) {
    for (let start = 0; start === 0 || start < file.size; start += PART_BYTES) {
      const piece = file.slice(start, start + PART_BYTES);
      if (size + piece.size > PART_BYTES) {
        yield { pieces, done: (sent += size) / total };
        pieces = [];
        size = 0;
      }
      pieces.push({ name: path, content: await base64Of(piece) });
      size += piece.size;
    }
  }
  yield { pieces, done: 1 };
}

/** @param {Blob} file */
export async function base64Of(file) {
  const bytes = new Uint8Array(await file.arrayBuffer());
  let text = "";
  for (let start = 0; start < bytes.length; start += MAX_ARGUMENTS)
    text += String.fromCharCode(...bytes.subarray(start, start + MAX_ARGUMENTS));
  return btoa(text);
}
