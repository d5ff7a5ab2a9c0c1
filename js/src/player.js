import { button, element } from "./dom.js";

const STEP_MILLISECONDS = 1200;

/**
 * Playback controls: play, step, speed and a scrubber. Playback never starts by itself.
 * @param {object} options
 * @param {string} options.label the scrubber's accessible name
 * @param {(index: number) => any} options.seek shows a position; playback waits for its result
 * @param {() => number} [options.restart] where playback starts when it is at the end
 */
export function player({ label, seek, restart = () => 0 }) {
  const range = element("input", { type: "range", min: 0, max: 0, className: "k8s-range", "aria-label": label });
  const position = element("span", { className: "k8s-hint k8s-position" });
  const speed = element(
    "select",
    { className: "k8s-field", "aria-label": "Speed" },
    ...[0.5, 1, 2, 4].map((value) => element("option", { value, selected: value === 1 }, `${value}×`)),
  );
  let playback = null;
  const atEnd = () => range.value === range.max;
  const duration = () => (playback ? STEP_MILLISECONDS / Number(speed.value) : 0);
  const pause = () => {
    playback = null;
    play.textContent = atEnd() ? "Replay" : "Play";
  };
  const start = async () => {
    const current = (playback = {});
    play.textContent = "Pause";
    while (playback === current) {
      await seek(atEnd() ? restart() : range.valueAsNumber + 1);
      if (atEnd()) return pause();
      await new Promise((resolve) => setTimeout(resolve, duration()));
    }
  };
  const move = (by) => {
    pause();
    seek(range.valueAsNumber + by);
  };
  const play = button("Play", () => (playback ? pause() : start()));
  const back = button("Back", () => move(-1));
  const step = button("Step", () => move(1));
  play.classList.add("k8s-primary");
  range.addEventListener("input", () => move(0));
  return {
    node: element("div", { className: "k8s-toolbar k8s-player" }, play, back, step, speed, range, position),
    pause,
    update(index, last, text) {
      Object.assign(range, { max: last, value: index });
      range.setAttribute("aria-valuetext", (position.textContent = text));
      back.disabled = index === 0;
      step.disabled = atEnd();
      if (!playback) play.textContent = atEnd() ? "Replay" : "Play";
    },
  };
}
