import { Channel, newestOnly } from "./channel.js";
import { button, element, frame, replaceHtml, watchKernel } from "./dom.js";

/**
 * Previews an annotation on a fork while the user types. Set and Remove modify the cluster.
 * @param {{model: any, el: HTMLElement}} context
 * @returns {() => void} cleanup
 */
export function renderAnnotations({ model, el }) {
  const channel = new Channel(model);
  const root = frame(el, "annotations-widget k8s-card", `Annotations of ${model.get("target")}`);
  const form = /** @type {HTMLFormElement} */ (element("form", { className: "k8s-toolbar" }));
  const verdict = element("div", { className: "k8s-picture", role: "status", "aria-live": "polite" });
  const present = element("div", { className: "k8s-picture" });
  const id = channel.next().replace(":", "-");
  const place = /** @type {HTMLSelectElement} */ (element("select", { id: `${id}-place` }));
  for (const name of model.get("places")) place.append(element("option", { value: name, textContent: name }));
  const known = element("datalist", { id: `${id}-keys` });
  const key = input("key", 40);
  key.setAttribute("list", `${id}-keys`);
  const value = input("value", 24);
  labelled("In", place);
  labelled("Key", key);
  labelled("Value", value);
  form.append(
    known,
    element("button", { type: "submit", textContent: "Set", className: "k8s-button" }),
    button("Remove", () => write(null)),
  );

  /** @param {string} name @param {number} size */
  function input(name, size) {
    return /** @type {HTMLInputElement} */ (
      element("input", { id: `${id}-${name}`, size, spellcheck: false, autocomplete: "off" })
    );
  }
  /** @param {string} title @param {HTMLElement} control */
  function labelled(title, control) {
    const label = element("label", { for: control.id, textContent: title, className: "k8s-title" });
    form.append(element("span", { className: "k8s-pair" }, label, " ", control));
  }
  const suggest = () =>
    known.replaceChildren(
      ...(model.get("suggestions")[place.value] ?? []).map((/** @type {string} */ name) =>
        element("option", { value: name }),
      ),
    );
  const wish = () => ({ place: place.value, key: key.value.trim(), value: value.value });
  /** A preview that arrives after the annotation was written must not replace the result. */
  let isWritten = false;
  const look = newestOnly(
    (/** @type {object} */ asked) => channel.ask("look", asked),
    (answer) => isWritten || replaceHtml(verdict, key.value.trim() ? answer.html : ""),
  );
  function changed() {
    isWritten = false;
    if (key.value.trim()) look(wish());
    else replaceHtml(verdict, "");
  }
  /** @param {string|null} text */
  async function write(text) {
    if (!key.value.trim()) return key.focus();
    isWritten = true;
    const answer = await channel.ask("write", { ...wish(), value: text });
    if (answer) replaceHtml(verdict, "");
    if (answer) verdict.append(element("p", { textContent: answer.message }));
  }

  place.addEventListener("change", () => {
    suggest();
    changed();
  });
  for (const control of [key, value]) control.addEventListener("input", changed);
  form.addEventListener("keydown", (event) => {
    if (event.key !== "Enter" || !(event.target instanceof HTMLInputElement)) return;
    event.preventDefault(); // JupyterLab keeps Enter from submitting by itself
    form.requestSubmit();
  });
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    write(value.value);
  });
  const draw = () => replaceHtml(present, model.get("html"));
  model.on("change:html", draw);
  root.append(form, verdict, present);
  suggest();
  draw();
  const forget = watchKernel(model, root, () => replaceHtml(verdict, ""));
  return () => {
    forget();
    model.off("change:html", draw);
    channel.close();
    root.remove();
  };
}
