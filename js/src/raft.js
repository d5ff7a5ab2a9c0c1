import { Channel } from "./channel.js";
import { button, element, frame, replaceHtml, watchKernel } from "./dom.js";
import { player } from "./player.js";

/**
 * Controls and animates a Raft group. The algorithm runs in the kernel, which renders every state.
 * @param {{model: any, el: HTMLElement}} context
 * @returns {() => void} cleanup
 */
export function renderRaft({ model, el }) {
  const channel = new Channel(model);
  const root = frame(el, "raft-visualizer k8s-card", "Raft visualizer");
  const picture = element("div", { className: "k8s-picture" });
  const controls = player({
    label: "History",
    endless: true,
    seek: (index) => channel.ask("seek", { index }),
    paused: () => {
      for (const animation of picture.getAnimations({ subtree: true })) animation.cancel();
    },
  });
  const run = (line) => channel.ask("step", { line });
  const presets = element(
    "select",
    { className: "k8s-field", "aria-label": "Scenario" },
    element("option", { value: "", hidden: true }, "Load a scenario"),
    ...model.get("presets").map((name) => element("option", {}, name)),
  );
  presets.onchange = () => {
    controls.pause();
    channel.ask("preset", { name: presets.value });
  };
  const command = element("input", {
    className: "k8s-field k8s-raft-command",
    placeholder: "Try: campaign 1",
    "aria-label": "Command",
    spellcheck: false,
  });
  const submit = () => {
    run(command.value);
    command.select();
  };
  command.onkeydown = (event) => void (event.key === "Enter" && submit());
  const script = element("textarea", {
    className: "k8s-field",
    rows: 6,
    cols: 70,
    "aria-label": "Script in the test format of etcd",
  });
  const save = button("Export", async () => (script.value = (await channel.ask("save", {}))?.text ?? ""));
  const load = button("Import", () => channel.ask("load", { text: script.value }));

  const activate = (event) => {
    const line = event.target.closest("[data-step]")?.dataset.step;
    if (!line) return;
    event.preventDefault();
    run(line);
  };
  // Playback can replace an element between press and release, which would swallow a click.
  picture.onpointerdown = (event) => void (event.button === 0 && activate(event));
  picture.onclick = (event) => void (event.detail === 0 && activate(event));
  picture.onkeydown = (event) => void (["Enter", " "].includes(event.key) && activate(event));

  const draw = () => {
    const [index, last] = model.get("position");
    controls.update(index, last, `Step ${index} of ${last}`);
    replaceHtml(picture, model.get("html"));
    const duration = controls.duration();
    if (!duration || matchMedia("(prefers-reduced-motion: reduce)").matches) return;
    for (const node of picture.querySelectorAll("[data-keyframes]"))
      node.animate(JSON.parse(node.getAttribute("data-keyframes")), { duration, fill: "forwards" });
  };
  root.append(
    controls.node,
    element(
      "div",
      { className: "k8s-toolbar" },
      presets,
      button("Restore links", () => run("heal")),
      command,
      button("Run", submit),
    ),
    picture,
    element(
      "details",
      {},
      element("summary", {}, "Commands and scripts"),
      element("pre", {}, model.get("commands")),
      script,
      element("div", { className: "k8s-toolbar" }, save, load),
    ),
  );
  const events = ["change:html", "change:position"];
  for (const event of events) model.on(event, draw);
  draw();
  const unwatch = watchKernel(model, root, controls.pause);
  return () => {
    unwatch();
    controls.pause();
    for (const event of events) model.off(event, draw);
    channel.close();
    root.remove();
  };
}
