// Presents the slide of projector_page.py. Its parts appear one at a time, so that the class can guess the next one.

export {}; // A module has names of its own.

/** @type {Record<string, number | undefined>} Remote controls send Page Up and Page Down. */
const MOVES = { ArrowRight: 1, PageDown: 1, " ": 1, ArrowLeft: -1, PageUp: -1 };
const MIN_TEXT_SIZE = 0.5;

/** @param {string} selector */
const selectAll = (selector) => /** @type {HTMLElement[]} */ ([...document.querySelectorAll(selector)]);

const [slide] = selectAll(".slide");
const parts = selectAll(".part");
const [presentButton, exitButton] = selectAll("#present, #exit");
/** The index of the last part that the class sees, or -1 in the preview. */
let current = -1;

/** @param {number} index */
function present(index) {
  current = index;
  document.body.classList.toggle("presenting", index >= 0);
  for (const [other, part] of parts.entries()) part.classList.toggle("later", index >= 0 && other > index);
  for (const button of selectAll("[data-move]")) {
    button.ariaDisabled = String(!parts[index + Number(button.dataset.move)]);
  }
  (index >= 0 ? slide : presentButton).focus();
  fitText();
}

/** Makes the letters of each column smaller until all of it is on the screen. */
function fitText() {
  for (const column of selectAll(".slide > div:not(.title)")) {
    column.style.fontSize = "";
    for (let size = 0.95; current >= 0 && size > MIN_TEXT_SIZE; size -= 0.05) {
      if (column.scrollHeight <= column.clientHeight) break;
      column.style.fontSize = `${size}em`;
    }
  }
}

/** @param {number} distance */
function move(distance) {
  if (parts[current + distance]) present(current + distance);
}

presentButton.onclick = () => present(0);
exitButton.onclick = () => present(-1);
for (const button of selectAll("[data-move]")) button.onclick = () => move(Number(button.dataset.move));
addEventListener("resize", fitText);
addEventListener(
  "keydown",
  (event) => {
    if (current < 0 || (event.key === " " && event.target instanceof HTMLButtonElement)) return;
    const distance = MOVES[event.key];
    if (event.key === "Escape") present(-1);
    if (!distance) return;
    event.preventDefault();
    event.stopPropagation();
    move(distance);
  },
  true,
);
