// The folder dialog's second page, where the editor types a path or walks through her directories.

import { request } from "./api.js";
import { button, paragraph, valuesOf } from "./controls.js";
import { make } from "./dom.js";
import { t, tc } from "./language.js";
import { placeView } from "./place-view.js";
import { completed, needsReview, parentOf } from "./places.js";
import * as words from "./words.js";

/** @import { Sheet } from "./controls.js" */
/** @import { Place } from "./places.js" */
/** @import { Folder } from "./state.js" */

/** @type {(place: Place) => string} */
const refusalText = ({ problem = "", editorText }) =>
  editorText ?? words.withSummary(t("Byline cannot use this folder. Choose another."), problem);

export class FolderBrowser {
  #field = make("input", {
    name: "path",
    required: true,
    maxlength: 4096,
    spellcheck: "false",
    autocomplete: "off",
    autocapitalize: "off",
  });
  #contents = make("div", { class: "stack", tabindex: -1 });
  /**
   * What the field names; null once she has typed something else.
   * @type {{place: Place, form: HTMLFormElement} | null}
   */
  #shown = null;
  /** Whether the field names a directory that cannot be used, such as her home. */
  #isRefused = false;
  #sheet;
  #wanted;
  #folders;
  #add;

  /**
   * @param {Sheet} sheet
   * @param {string[]} wanted
   * @param {Folder[]} folders
   * @param {(place: Place, answers: Record<string, string>) => Promise<void>} add
   */
  constructor(sheet, wanted, folders, add) {
    this.#sheet = sheet;
    this.#wanted = wanted;
    this.#folders = folders;
    this.#add = add;
    this.#field.addEventListener("input", () => {
      this.#shown = null;
      this.#setRefused(false);
      this.#contents.replaceChildren();
    });
    // Enter only shows a directory, as in any file dialog.
    this.#field.addEventListener("keydown", (/** @type {KeyboardEvent} */ event) => {
      if (event.key !== "Enter" || event.isComposing) return;
      event.preventDefault();
      this.#goToTyped();
    });
  }

  /** Begins at her home directory. */
  async open() {
    await this.#goTo(undefined);
    const show = button(t("Show"), () => this.#goToTyped(), { "data-verb": "show" });
    this.#sheet.fill(
      [
        make("div", { class: "path" }, make("label", {}, tc("a folder's path", "Place"), this.#field), show),
        this.#contents,
      ],
      [{ label: t("Use this folder"), verb: "use", run: () => this.#use() }],
    );
    this.#setRefused(this.#isRefused);
    this.#field.select();
    return true;
  }

  /** @param {boolean} isRefused */
  #setRefused(isRefused) {
    this.#isRefused = isRefused;
    this.#field.form?.querySelector("[data-verb=use]")?.toggleAttribute("disabled", isRefused);
  }

  #goToTyped() {
    this.#sheet.run(async () => {
      const place = await this.#lookUp(this.#field.value.trim() || undefined);
      if (place?.problem && !place.directories?.length) throw new Error(refusalText(place));
      if (place) this.#show(place);
      return true;
    });
  }

  /** @param {string | undefined} path */
  async #goTo(path) {
    const place = await this.#lookUp(path);
    if (!place) return true;
    this.#show(place);
    this.#field.value = place.path;
    this.#contents.focus();
    return true;
  }

  /**
   * Returns null if she has typed on meanwhile.
   * @param {string | undefined} path
   */
  async #lookUp(path) {
    const typed = this.#field.value;
    const place = await request("/v1/machine/browse", { path });
    return typed === this.#field.value ? completed(place, this.#wanted, this.#folders) : null;
  }

  /** @param {Place} place */
  #show(place) {
    /** @type {(label: string, to: string) => HTMLElement} */
    const step = (label, to) =>
      make(
        "li",
        {},
        button(label, () => this.#sheet.run(() => this.#goTo(to)), { class: "quiet", "data-path": to }),
      );
    const here = place.path.replace(/\/$/, "");
    const form = placeView(place, this.#wanted);
    this.#shown = place.problem ? null : { place, form };
    this.#setRefused(Boolean(place.problem));
    this.#contents.replaceChildren(
      make(
        "ul",
        { class: "directories", "aria-label": t("Folders inside it") },
        here ? step(t("↑ Up"), parentOf(here)) : "",
        ...(place.directories ?? []).map((name) => step(words.clean(name), `${here}/${name}`)),
      ),
      place.problem ? paragraph(refusalText(place), "faint") : form,
    );
  }

  /** Returns true if the dialog stays open. */
  async #use() {
    if (this.#shown) {
      const { place, form } = this.#shown;
      return !form.reportValidity() || this.#add(place, valuesOf(form));
    }
    const place = await this.#lookUp(this.#field.value);
    if (!place) return true;
    if (place.problem) throw new Error(refusalText(place));
    if (!needsReview(place, this.#wanted)) return this.#add(place, {});
    this.#show(place);
    this.#contents.append(make("p", { role: "status", text: t("Check this, then press “Use this folder” again.") }));
    return true;
  }
}
