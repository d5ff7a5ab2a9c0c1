// The kernel's worker loads Pyodide through this module, so that the page learns how the download is going, and so that
// a file request that has failed in the page is an error in Python. js/src/labextension/hosting/static-site.js is the other side.

const REPORT_BYTES = 250000;
const channel = new BroadcastChannel("k8scourse:download");
let bytes = 0;
let reportedBytes = 0;

function reportFailure(error) {
  channel.postMessage({ bytes, hasFailed: true });
  throw error;
}

async function countBytes(response) {
  const reader = response.body.getReader();
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    bytes += chunk.value.length;
    if (bytes - reportedBytes < REPORT_BYTES) continue;
    reportedBytes = bytes;
    channel.postMessage({ bytes, hasFailed: false });
  }
}

/** Pyodide only logs some failed downloads, and then waits forever. */
function watched(download) {
  return async (...request) => {
    const response = await download(...request).catch(reportFailure);
    if (!response.ok) reportFailure(new Error(`${response.url}: ${response.status}`));
    countBytes(response.clone()).catch(reportFailure);
    return response;
  };
}

function raiseFailedFileRequests({ FS, ERRNO_CODES }) {
  const { mount } = FS;
  FS.mount = (drive, ...options) => {
    const request = drive.API?.request.bind(drive.API);
    if (request) {
      drive.API.request = (message) => {
        const response = request(message);
        const failure = response?.k8scourseFailure;
        if (failure) throw new FS.ErrnoError(failure === "QuotaExceededError" ? ERRNO_CODES.ENOSPC : ERRNO_CODES.EIO);
        return response;
      };
    }
    return mount(drive, ...options);
  };
}

export async function loadPyodide(options) {
  // Pyodide uses stack switching (JSPI) wherever it exists. The course has no need of it, some browsers lack it, and it
  // can crash Chromium's tab: https://github.com/pyodide/pyodide/issues/6106
  delete WebAssembly.Suspending;
  const { fetch } = globalThis;
  globalThis.fetch = watched(fetch);
  try {
    const pyodide = await (await import("./pyodide.mjs")).loadPyodide(options);
    raiseFailedFileRequests(pyodide);
    return pyodide;
  } catch (error) {
    return reportFailure(error);
  } finally {
    globalThis.fetch = fetch;
  }
}
