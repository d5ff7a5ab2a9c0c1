// The types that the bundles share, apart from the messages themselves.
import type { EditQueue } from "./edits.js";
import type * as messages from "./messages.js";

/** A table such as `LessonRequests` has a pair for each kind of request: its content, and that of its response. */
export type RequestOf<Pair extends [unknown, unknown]> = Pair[0];
export type ResponseOf<Pair extends [unknown, unknown]> = Pair[1];
/** The arguments that follow the kind. Only a request without required fields may leave out its content. */
export type ContentOf<Pair extends [unknown, unknown]> =
  Record<never, never> extends Pair[0] ? [content?: RequestOf<Pair>] : [content: RequestOf<Pair>];

type KeysOf<Union> = Union extends unknown ? keyof Union : never;
/** A union whose members can be told apart by reading a field that only some of them have. */
export type OneOf<Union, All = Union> = Union extends unknown
  ? Union & { [Key in Exclude<KeysOf<All>, keyof Union>]?: undefined }
  : never;

export type Questions = messages.WidgetRequests & messages.LanguageRequests;
/** Asks the kernel's language service. Resolves to null if it does not respond. */
export type AskLanguage = <Kind extends Exclude<keyof messages.LanguageRequests, "changes">>(
  kind: Kind,
  request: messages.LanguageRequests[Kind][0],
) => Promise<ResponseOf<messages.LanguageRequests[Kind]> | null>;

/** If the handler has failed, the response has an `output` in place of the handler's fields. */
export type StateResponse<Kind extends keyof messages.WorkbenchRequests> = messages.WorkbenchState &
  messages.TerminalOutput &
  (messages.WorkbenchRequests[Kind][1] extends null ? unknown : Partial<messages.WorkbenchRequests[Kind][1]>);
/** Sends a workbench's request. Resolves to null if the kernel is gone. */
export type SendRequest = <Kind extends keyof messages.WorkbenchRequests>(
  kind: Kind,
  ...content: ContentOf<messages.WorkbenchRequests[Kind]>
) => Promise<StateResponse<Kind> | null>;

export type CommListener = (message: OneOf<messages.ResponseHeader | messages.BundleHeader>, buffers: Buffers) => void;
export type Buffers = DataView<ArrayBuffer>[];

/** The part of anywidget's model that does not depend on its traits. */
export interface Comm {
  widget_manager?: WidgetManager;
  send(message: messages.RequestHeader, callbacks?: object): void;
  on(event: "msg:custom" | "comm:close" | "comm_live_update", listener: CommListener): void;
  off(event: "msg:custom" | "comm:close" | "comm_live_update", listener: CommListener): void;
}

export interface TraitSource<Traits> {
  get<Name extends keyof Traits>(name: Name): Traits[Name];
  on(event: `change:${keyof Traits & string}`, listener: () => void): void;
  off(event: `change:${keyof Traits & string}`, listener: () => void): void;
}

export type Model<Traits = unknown> = TraitSource<messages.CommonTraits & { layout?: { comm_live: boolean } }> &
  Comm & { widget_manager: WidgetManager } & TraitSource<Traits>;

export interface WidgetManager {
  callbacks?(): object;
  get_model<Found = Model>(id: string): Promise<Found>;
  create_view(model: SelectionModel): Promise<WidgetView>;
}

/** The model of a slider or a row of buttons in ipywidgets. */
export interface SelectionModel extends TraitSource<{ index: number | null }> {
  set(traits: { disabled: boolean; index?: number | null }): void;
  save_changes(): void;
}

export interface WidgetView {
  el: HTMLElement;
  trigger(event: "displayed"): void;
  remove(): void;
}

export type RenderContext<Traits = unknown> = { model: Model<Traits>; el: HTMLElement };
/** Draws a widget, and returns its cleanup. */
export type Renderer<Traits = unknown> = (context: RenderContext<Traits>) => () => void;

/** Whatever the picture can draw: the present, a step or a preview. */
export type ShownFrame = messages.Frame & Partial<messages.StoryStep>;

/** What a workbench hands to its dock when it can take input. */
export interface WorkbenchHandle {
  goals: HTMLElement | null;
  isWide: boolean;
  hasWork(): boolean;
  isFinished(): boolean;
  isSaving(): boolean;
  isUnfinished(): boolean;
  focus(): void;
  type(text: string): void;
}

/** The `detail` of each DOM event `k8scourse:NAME`, with which the widgets and the extension tell each other things. */
export interface EventDetails {
  answer: messages.AnswerCells;
  close: undefined;
  command: string;
  /** The learner has changed an experiment's file. */
  edited: messages.ExperimentEdit;
  /** Whether the workbench needs more of the window, for its editor or for a table. */
  wide: boolean;
  frame: ShownFrame & { isPresent: boolean };
  lesson: { path: string };
  load: string;
  next: { task: string };
  progress: messages.ProgressReport;
  ready: WorkbenchHandle;
  retake: { task: string };
  run: string;
  save: undefined;
  /** Whether something that the learner has done waits for the kernel's response. */
  saving: boolean;
  slow: boolean;
  still: undefined;
  stopped: undefined;
  storage: undefined;
  unsaved: string;
  /** An experiment is won. The page adds its links to this element. */
  won: HTMLElement;
  /** The learner asks for the workbench of the lesson's cluster. */
  workbench: undefined;
}

/** Sends an event, and returns whether the page has handled it. */
export type Emit = <Name extends keyof EventDetails>(name: Name, detail?: EventDetails[Name]) => boolean;
export type Listen = <Type extends keyof HTMLElementEventMap>(
  type: Type,
  listener: (event: HTMLElementEventMap[Type]) => void,
) => void;

type CourseEvents = { [Name in keyof EventDetails as `k8scourse:${Name}`]: CustomEvent<EventDetails[Name]> };

declare global {
  interface GlobalEventHandlersEventMap extends CourseEvents {}
  interface HTMLElement {
    /** Returns the present content of the widget in this element, as static HTML. */
    k8scourseStill?: () => string;
  }
  var k8scourseEdits: EditQueue | undefined;
  var k8scourseRefused: Map<string, string> | undefined;
  var k8scourseBundles: Record<string, Promise<Record<string, Renderer>>>;
  var k8scourseRequests: Record<string, Promise<Buffers | undefined> | undefined>;
}

/** What `browserStorage` keeps, by name. */
export interface Remembered {
  "announced replaced tasks": number;
  "downloaded results": string[];
  edit: { text: string; edited: string };
  "exam-goal": number;
  experiment: messages.ExperimentEdit;
  "full interface": boolean;
  history: string[];
  line: string;
  preview: boolean;
  "temporary course": string;
  /** `entered` is the kernel's count of lines before the first of these. */
  unanswered: { lines: string[]; entered: number };
  /** By the ID of the experiment. */
  won: Record<string, boolean>;
  "reminded to download": { day: string; count: number };
  "unfinished task": { path: string; title: string; task: string };
  "last copy of the course": { root: string; time: number };
  "layout before the course view": {
    mode: "single-document" | "multiple-document";
    hasLeft: boolean;
    hasRight: boolean;
  };
  [place: `place ${string}`]: { id: string; top: number };
  [task: `${"task" | "started"} ${string}`]: string;
}
