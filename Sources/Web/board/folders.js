// Choosing and removing a folder of articles.

import { request } from "./api.js";
import { Sheet, button, field, paragraph, select, valuesOf } from "./controls.js";
import { make } from "./dom.js";
import { say } from "./toast.js";
import * as words from "./words.js";

/** @import { Folder } from "./state.js" */
/**
 * @typedef {{path: string, name?: string, mode?: string, tool?: string, rulesFiles: string[], problem?: string,
 *   directories?: string[]}} Directory
 */

const modes = [
  ["", "Choose…"],
  ["share", "We all open the same files, on a server"],
  ["copy", "Each of us has a copy, which a tool syncs"],
];
const extensionAdvice =
  "LibreOffice lacks Byline's extension. With it, LibreOffice shows who has an article, saves " +
  "for you at a hand-over, and follows a colleague's saves. Ask for the package byline-libreoffice.";

/** @type {(path: string) => string} */
const parentOf = (path) => path.slice(0, path.lastIndexOf("/")) || "/";

export class FolderChooser {
  #sheet = new Sheet("Your folder of articles");
  /** @type {string[]} */
  #wanted = [];
  #onAdded;

  /** @param {() => void} onAdded */
  constructor(onAdded) {
    this.#onAdded = onAdded;
  }

  suggest() {
    return this.#sheet.load("Looking for it…", async () => {
      const { wanted, candidates, lacksExtension } = await request("/v1/machine/suggestions");
      this.#wanted = wanted;
      const lead = wanted.length
        ? `Your colleagues work in ${words.list(wanted.map(words.clean))}.`
        : "Choose the folder in which your newsroom keeps its articles.";
      const miss =
        wanted.length && !candidates.length ? " Byline has not found it here. Has it been synced or mounted yet?" : "";
      this.#sheet.fill(
        [
          paragraph(lead + miss),
          ...candidates.map((/** @type {Directory} */ one) => this.#place(one)),
          lacksExtension && paragraph(extensionAdvice, "faint"),
        ],
        [
          {
            label: candidates.length ? "Choose another…" : "Choose a folder…",
            style: candidates.length ? "" : "primary",
            run: () => this.#browse().then(() => true),
          },
        ],
      );
    });
  }

  /** @param {string} [path] */
  #browse(path) {
    return this.#sheet.load("Loading…", async () => {
      /** @type {Directory} */
      const directory = await request("/v1/machine/browse", { path });
      const step = (/** @type {string} */ label, /** @type {string} */ to) =>
        make(
          "li",
          {},
          button(label, () => this.#browse(to), { class: "quiet", "data-path": to }),
        );
      const here = directory.path.replace(/\/$/, "");
      this.#sheet.fill(
        [
          field("Place", "path", { value: directory.path, maxlength: 4096, spellcheck: "false" }),
          make(
            "ul",
            { class: "directories", "aria-label": "Folders inside it" },
            here ? step("↑ Up", parentOf(here)) : "",
            ...(directory.directories ?? []).map((name) => step(words.clean(name), `${here}/${name}`)),
          ),
          directory.problem ? paragraph(words.sentence(directory.problem), "faint") : this.#place(directory),
        ],
        [{ label: "Go to this place", style: "", run: (values) => this.#browse(values.path).then(() => true) }],
      );
    });
  }

  /**
   * A directory, the questions that Byline cannot answer itself, and the button that adds it.
   * @param {Directory} directory
   */
  #place({ path, name, mode, tool, rulesFiles }) {
    const own = words.shortName(path);
    const known = name ?? this.#wanted.find((wanted) => wanted.toLowerCase() === own.normalize().toLowerCase());
    const names = [...this.#wanted.map((wanted) => [wanted, `Our colleagues' ${wanted}`]), [own, "A new folder"]];
    const how = mode === "share" ? ", on a server" : tool ? `, synced by ${tool}` : "";
    const consent =
      `Add rules to ${words.list(rulesFiles.map(words.shortName))}, so that ${tool} leaves Byline's markers alone. ` +
      "Your programs can then warn you of an article that is in use.";
    const use = button(
      "Use this folder",
      () =>
        form.reportValidity() &&
        this.#sheet.run(async () => {
          const values = valuesOf(form);
          await request("/v1/machine/folders/add", {
            path,
            name: known ?? values.name,
            mode: mode ?? values.mode,
            writeIgnores: "rules" in values,
          });
          this.#onAdded();
        }),
      { class: "primary", "data-verb": "use" },
    );
    // Each directory has a form of its own, so that the questions about another do not count.
    const form = make(
      "form",
      { class: "place stack", "data-path": path },
      make(
        "p",
        {},
        make("strong", { text: own }),
        ` in ${words.shortName(parentOf(path))}${how}`,
        make("small", { text: words.clean(path) }),
      ),
      !known && this.#wanted.length ? select("Which folder is it?", "name", names) : "",
      mode ? "" : select("How do you share it?", "mode", modes),
      rulesFiles.length
        ? make("label", { class: "choice" }, make("input", { type: "checkbox", name: "rules", checked: true }), consent)
        : "",
      use,
    );
    return form;
  }
}

/** @param {Folder} folder */
export function openRemoval({ name, path }) {
  new Sheet(`Remove ${words.clean(name) || words.shortName(path)}`).fill(
    [paragraph("Byline stops protecting its articles on this machine. No document or kept version is deleted.")],
    [
      {
        label: "Remove",
        style: "danger",
        run: () => request("/v1/machine/folders/remove", { path }).then(() => say("The folder is no longer watched.")),
      },
    ],
  );
}
