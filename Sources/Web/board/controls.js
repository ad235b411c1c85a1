// Buttons, fields, dialogs and menus.

import { byID, make, setText } from "./dom.js";
import { t } from "./language.js";
import { politely, urgently } from "./speech.js";
import * as words from "./words.js";

/**
 * A button of a dialog. The dialog closes afterwards, unless `run` throws or returns true.
 * @typedef {{label: string, verb?: string, style?: string, run: (values: Record<string, string>) => unknown}} Action
 */

export const element = /** @type {(id: string) => HTMLElement} */ (byID);

/** @type {(text: string, className?: string) => HTMLElement} */
export const paragraph = (text, className) => make("p", { text, class: className });

/**
 * Folds away what is English, and may name a command.
 * @type {(...parts: HTMLElement[]) => HTMLElement}
 */
export const technicalDetails = (...parts) =>
  make("details", {}, make("summary", { text: t("For your administrator") }), make("div", { lang: "en" }, ...parts));

/**
 * The items of a list with the class `code`.
 * @type {(code: string) => (HTMLElement | string)[]}
 */
export const codeGroups = (code) => code.split("-").flatMap((text) => [make("li", { text }), " "]);

/** @type {(error: unknown) => string} */
export const causeOf = (error) => words.sentence(error instanceof Error ? error.message : String(error));

/**
 * @param {string} text
 * @param {(event: MouseEvent) => unknown} onClick
 * @param {object} [properties]
 * @returns {HTMLButtonElement}
 */
export function button(text, onClick, properties = {}) {
  const made = make("button", { type: "button", text, ...properties });
  made.addEventListener("click", onClick);
  return made;
}

/** @type {(label: string, name: string, properties?: object) => HTMLElement} */
export const field = (label, name, properties = {}) =>
  make("label", {}, label, make("input", { name, maxlength: 256, autocomplete: "off", ...properties }));

/** @type {(label: string, name: string, options: string[][], chosen?: string) => HTMLElement} */
export const select = (label, name, options, chosen) =>
  make(
    "label",
    {},
    label,
    make(
      "select",
      { name, required: true },
      ...options.map(([value, text]) => make("option", { value, text, selected: value === chosen })),
    ),
  );

/**
 * A question that must be answered. Unlike the options of a list, long answers wrap.
 * @type {(question: string, name: string, options: string[][]) => HTMLElement}
 */
export const radios = (question, name, options) =>
  make(
    "fieldset",
    { class: "choices" },
    make("legend", { text: question }),
    ...options.map(([value, text]) =>
      make("label", { class: "choice" }, make("input", { type: "radio", name, value, required: true }), text),
    ),
  );

/**
 * A dialog's button that copies a field's text, and leaves the dialog open.
 * @param {string} label
 * @param {HTMLInputElement | HTMLTextAreaElement} source
 * @param {HTMLElement} status shows `confirmation`
 * @param {string} confirmation
 * @returns {Action}
 */
export const copyAction = (label, source, status, confirmation) => ({
  label,
  async run() {
    source.select();
    try {
      await navigator.clipboard.writeText(source.value);
    } catch {
      throw new Error(t("The text is selected; copy it with your keyboard or its menu."));
    }
    setText(status, confirmation);
    return true;
  },
});

/**
 * The fields of a form that are not empty.
 * @type {(form: HTMLFormElement) => Record<string, string>}
 */
export const valuesOf = (form) =>
  Object.fromEntries(
    [...new FormData(form)].map(([name, value]) => [name, String(value).trim()]).filter(([, value]) => value),
  );

/**
 * Shows a modal dialog in place of any other. It leaves the page when it closes.
 * @param {HTMLDialogElement} dialog
 */
function present(dialog) {
  for (const other of document.querySelectorAll("dialog")) {
    other.close();
    other.remove();
  }
  dialog.addEventListener("close", () => dialog.remove());
  for (const voice of [urgently, politely]) voice.enter(dialog);
  document.body.append(dialog);
  dialog.showModal();
}

export class Sheet {
  #dialog;
  #form;
  #body = make("div", { class: "stack", tabindex: -1 });
  #problem = make("p", { class: "problem", role: "alert" });
  #buttons = make("div", { class: "buttons" });
  #isBusy = false;
  /** @type {Action[]} */
  #actions = [];

  /**
   * @param {string} title
   * @param {{isWide?: boolean}} [options]
   */
  constructor(title, { isWide = false } = {}) {
    this.#form = make(
      "form",
      { class: "stack" },
      make("h2", { id: "dialog-title", text: title }),
      this.#body,
      this.#problem,
      this.#buttons,
    );
    this.#dialog = make("dialog", { class: isWide && "wide", "aria-labelledby": "dialog-title" }, this.#form);
    this.#form.addEventListener("submit", (/** @type {Event} */ event) => {
      event.preventDefault();
      const main = this.#actions.at(-1);
      if (main) this.run(main.run);
    });
    present(this.#dialog);
  }

  /**
   * Replaces the content. The last action is the one that Enter performs.
   * @param {(Node | false | null | undefined | "")[]} body
   * @param {Action[]} [actions]
   * @param {string} [closing] the label of the button that closes it
   */
  fill(body, actions = [], closing = actions.length ? t("Cancel") : t("Close")) {
    this.#actions = actions;
    this.#body.replaceChildren(...body.filter(Boolean));
    setText(this.#problem, "");
    const buttons = actions.map(({ label, verb, style, run }, index) =>
      index < actions.length - 1
        ? button(label, () => this.run(run), { class: style, "data-verb": verb })
        : make("button", { type: "submit", text: label, class: style ?? "primary", "data-verb": verb }),
    );
    this.#buttons.replaceChildren(
      button(closing, () => this.#dialog.close(), { "data-cancel": true }),
      ...buttons,
    );
    const entry = "input:not([type=checkbox], [type=radio], [type=date], [readonly]), select";
    (this.#body.querySelector(entry) ?? this.#body).focus();
    return this;
  }

  /** Returns a signal that aborts when the dialog closes. */
  whenClosed() {
    const controller = new AbortController();
    this.#dialog.addEventListener("close", () => controller.abort());
    return controller.signal;
  }

  /**
   * Shows a message while `work` fetches the content.
   * @param {string} message
   * @param {() => Promise<unknown>} work
   */
  async load(message, work) {
    this.fill([make("p", { class: "faint", role: "status", text: message })]);
    try {
      await work();
    } catch (error) {
      this.fill([]);
      setText(this.#problem, causeOf(error));
    }
  }

  /**
   * Performs an action once at a time. A refusal stays in the dialog.
   * @param {Action["run"]} run
   */
  async run(run) {
    if (this.#isBusy) return;
    this.#setBusy(true);
    setText(this.#problem, "");
    try {
      if ((await run(valuesOf(this.#form))) !== true) this.#dialog.close();
    } catch (error) {
      setText(this.#problem, causeOf(error));
      this.#problem.scrollIntoView({ block: "center" });
    } finally {
      this.#setBusy(false);
    }
  }

  /** @param {boolean} isBusy */
  #setBusy(isBusy) {
    this.#isBusy = isBusy;
    this.#form.setAttribute("aria-busy", String(isBusy));
  }
}

/**
 * @param {HTMLElement} anchor
 * @param {string} label
 * @param {{verb: string, label: string, run: () => unknown}[]} items
 */
export function openMenu(anchor, label, items) {
  const buttons = items.map((item) =>
    button(
      item.label,
      () => {
        menu.close();
        item.run();
      },
      { "data-verb": item.verb },
    ),
  );
  const menu = make("dialog", { class: "menu", "aria-label": label }, ...buttons);
  // A click on the backdrop has the dialog as its target.
  menu.addEventListener("click", (/** @type {Event} */ event) => event.target === menu && menu.close());
  menu.addEventListener("keydown", (/** @type {KeyboardEvent} */ event) => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (!step) return;
    event.preventDefault();
    buttons.at((buttons.findIndex((one) => one === document.activeElement) + step) % buttons.length)?.focus();
  });
  present(menu);
  const { right, top, bottom } = anchor.getBoundingClientRect();
  const isBelow = bottom + menu.offsetHeight < innerHeight;
  menu.style.left = `${Math.max(0, right - menu.offsetWidth)}px`;
  menu.style.top = `${Math.max(0, isBelow ? bottom : top - menu.offsetHeight)}px`;
}
