// What the extension reads from the files in the working folder.

export interface TaskEntry {
  id: string;
  title: string;
  is_incident?: boolean;
}

/** A page or an exercise. */
export interface Step {
  path: string;
  title: string;
  tasks: TaskEntry[];
  minutes?: number;
  core?: boolean;
  part?: string;
  experiment?: string;
  is_overview?: boolean;
  ends_essentials?: boolean;
  /** Only the items of an assignment have one. */
  kind?: string;
}

export interface Chapter {
  number: number;
  title: string;
  about: string;
  topic: string;
  needs: string[];
  pages: Step[];
  exercises: (Step & { id: string })[];
}

/** A question to explain, which `questions_data` describes. Its two texts are Markdown. */
export interface Question {
  lesson: string;
  text: string;
  good_answer: string;
  answer_file: string;
  later_answer_file: string;
  /** The page that asks it again, or "". */
  returns_in: string;
}

/** course.json, which `outline_data` describes. */
export interface Outline {
  start: Step | null;
  chapters: Chapter[];
  reference: Step[];
  /** The name of a teacher's course. */
  title?: string;
  /** What a teacher has left out. Only links and assignments lead there. */
  hidden?: (Step & { chapter?: number })[];
  questions?: Question[];
  glossary?: Record<string, string>;
  replaced?: Record<string, string>;
  versions?: Record<string, string>;
  version?: string;
  build?: string;
}

export interface ManifestItem extends TaskEntry {
  kind: string;
  points: number;
  hidden_points: number;
  due: string;
  variant: string;
}

/** assignment.json. */
export interface AssignmentManifest {
  name: string;
  learner: string;
  pages?: Record<string, string>;
  reading: ManifestItem[];
  items: ManifestItem[];
}
