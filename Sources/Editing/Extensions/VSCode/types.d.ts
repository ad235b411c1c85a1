// The server's messages, and the parts of VS Code's objects that the extension passes around.
// The repository has no packages of types, so the modules of VS Code and Node are unchecked.

declare module "vscode";
declare module "node:*";
declare const __dirname: string;

interface Action {
  title: string;
  command: string;
  arguments: string[];
}

interface Bar {
  code: string;
  /** 1 is an error, 2 a warning, and 3 information. */
  severity: number;
  message: string;
  actions: Action[];
}

/** The parameters of `byline/state`. */
interface State {
  mode: "editable" | "readOnly";
  summary: string;
  bars: Bar[];
  actions: Action[];
  since?: string;
}

/** An entry of `byline/locks`. */
interface HeldFile {
  uri: string;
  holder: { editor: string; agent?: string | null };
  summary: string;
  note?: string | null;
}

interface Uri {
  scheme: string;
  fsPath: string;
  toString(): string;
}

interface WorkspaceFolder {
  uri: Uri;
  name: string;
}

interface TextDocument {
  uri: Uri;
  languageId: string;
  version: number;
  isDirty: boolean;
  getText(): string;
}

interface TextChange {
  range: Record<"start" | "end", { line: number; character: number }>;
  text: string;
}

interface Tab {
  input?: { uri?: Uri; original?: Uri; modified?: Uri };
  isDirty: boolean;
}

interface Memento {
  get<Value>(key: string, fallback: Value): Value;
  update(key: string, value: unknown): Promise<void>;
}

interface ExtensionContext {
  subscriptions: { dispose(): void }[];
  globalState: Memento;
  workspaceState: Memento;
}
