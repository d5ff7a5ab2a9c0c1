import { indentService } from "@codemirror/language";
import { completion, fieldHelp } from "./completion.js";
import { marks } from "./lint.js";
import { fitPastedBlocks } from "./pasting.js";

/** @import {SourceText} from "../messages.js" */
/** @import {AskLanguage} from "../types.js" */

/** Indents after a key that opens a block. The YAML grammar does so only once the block has content. */
const indentBlock = indentService.of((context, position) => {
  if (context.simulatedBreak !== position) return undefined;
  const key = /^((?: |- )*)[^\s#][^#]*:(?: +[|>][+-]?)? *$/.exec(context.lineAt(position, -1).text);
  return key ? key[1].length + context.unit : undefined;
});

/**
 * Returns a request with more or other fields. In a generic function, tsc would not check those of a plain spread.
 * @template {SourceText} Content
 * @param {Content} request
 * @param {Partial<SourceText>} fields
 * @returns {Content}
 */
export const withFields = (request, fields) => ({ ...request, ...fields });

/**
 * Completion, hover help and inline errors from the kernel's language service.
 * @param {AskLanguage} send resolves to null if the kernel does not respond
 * @param {string} language
 * @param {Parameters<typeof marks>[0]} [lint] finds the marks for a text
 */
export function assistance(send, language, lint = (text) => send("lint", { text, language })) {
  if (language !== "yaml" && language !== "dockerfile") return [];
  /** @type {{ask: AskLanguage}} */
  const service = { ask: (kind, request) => send(kind, withFields(request, { language })) };
  return [
    language === "yaml" ? [indentBlock, fitPastedBlocks(service)] : [],
    completion(service),
    fieldHelp(service),
    marks(lint),
  ];
}
