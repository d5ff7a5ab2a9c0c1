/**
 * Lets a finger scroll a terminal's lines, which xterm.js 6.0.0 does only for a wheel.
 * terminal.css leaves sideways drags and zooming to the browser.
 * @param {HTMLElement} viewport
 * @param {import("@xterm/xterm").Terminal} xterm
 */
export function scrollByTouch(viewport, xterm) {
  /** Where the finger came down, and the line that was then at the top. @type {{y: number, line: number} | null} */
  let start = null;
  viewport.addEventListener("pointerdown", ({ pointerType, isPrimary, clientY }) => {
    start = pointerType === "touch" && isPrimary ? { y: clientY, line: xterm.buffer.active.viewportY } : null;
  });
  viewport.addEventListener("pointermove", ({ pointerType, pointerId, clientY }) => {
    if (!start || pointerType !== "touch") return;
    const lines = Math.trunc(((start.y - clientY) * xterm.rows) / viewport.clientHeight);
    if (lines) viewport.setPointerCapture(pointerId); // Scrolling replaces the text that the finger has touched.
    xterm.scrollToLine(Math.max(0, start.line + lines));
  });
}
