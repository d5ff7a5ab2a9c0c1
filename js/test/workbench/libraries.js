// The workbench's chunk, with a real terminal that is not painted.
import xterm from "@xterm/xterm";

export { default as MarkdownIt } from "markdown-it";

export class Terminal extends xterm.Terminal {
  element;

  open(viewport) {
    this.element = viewport;
  }

  attachCustomKeyEventHandler(handler) {
    this.takesKey = handler;
  }
}

export class FitAddon {
  activate(terminal) {
    this.proposeDimensions = () => ({ cols: Math.floor(terminal.element.clientWidth / 10), rows: 12 });
  }

  dispose() {}
}
