import { indentService } from "@codemirror/language";
import { completion, fieldHelp } from "./completion.js";
import { marks } from "./lint.js";
import { fitPastedBlocks } from "./pasting.js";

/** Indents after a key that opens a block. The YAML grammar does so only once the block has content. */
const indentBlock = indentService.of((context, position) => {
  if (context.simulatedBreak !== position) return undefined;
  const key = /^((?: |- )*)[^\s#][^#]*:(?: +[|>][+-]?)? *$/.exec(context.lineAt(position, -1).text);
  return key ? key[1].length + context.unit : undefined;
});

/**
 * Completion, hover help and inline errors from the kernel's language service.
 * @param {(kind: string, request: Record<string, any>) => Promise<any>} send resolves to null if the kernel does not respond
 * @param {string} language
 */
export function assistance(send, language) {
  if (language !== "yaml" && language !== "dockerfile") return [];
  const service = { ask: (kind, request) => send(kind, { ...request, language }) };
  return [
    language === "yaml" ? [indentBlock, fitPastedBlocks(service)] : [],
    completion(service),
    fieldHelp(service),
    marks((text) => service.ask("lint", { text })),
  ];
}
