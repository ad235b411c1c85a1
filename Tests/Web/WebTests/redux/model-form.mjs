// A <byline-lock> of the model, with as much of the DOM as Byline reads. The lab's suite Forms has the real one.

export const element = (localName, { attributes = [], isShown = true, box, ...properties } = {}) => ({
  localName, name: "", value: "", defaultValue: "", ...properties, isShown,
  hasAttribute: (name) => attributes.includes(name),
  checkVisibility() { return this.isShown; },
  getBoundingClientRect: () => ({ width: 300, height: 100, right: 300, ...box }),
});

const editable = () => element("div", { attributes: ["contenteditable"] });

/**
 * Editors that keep her words outside the textarea. All but the first give only one sign of that.
 * `inside` is added to the form, and `target` gets her input.
 */
export const richTexts = {
  usual: { inside: element("iframe"), hidesTextarea: true, setsTextarea: true },
  frame: { inside: element("iframe") },
  contenteditable: { inside: editable() },
  "frame in a shadow root": { inside: element("x-editor", { shadowRoot: { querySelectorAll: () => [element("iframe")] } }) },
  "custom field": { inside: element("x-editor", { constructor: { formAssociated: true } }) },
  "hidden textarea": { hidesTextarea: true },
  "textarea of one pixel": { inside: element("textarea", { box: { width: 1, height: 1 } }) },
  "textarea beside the page": { inside: element("textarea", { box: { right: -9000 } }) },
  "unnamed field": fieldOfItsOwn(element("textarea")),
  "hidden field": fieldOfItsOwn(element("input", { name: "keys", isShown: false })),
  "field outside the form": { target: element("textarea", { name: "caption" }) },
  "contenteditable outside the form": { target: editable() },
  "frame outside the form": { focused: element("iframe") },
  "script that fills the textarea": { setsTextarea: true },
};

function fieldOfItsOwn(field) { return { inside: field, target: field }; }

export class ModelForm {
  textarea = element("textarea", { name: "text" });
  children = [this.textarea, element("input", { name: "csrf", type: "hidden", isShown: false })];
  removal = new AbortController();
  wasRich = false;
  #richText = null;
  #observers = [];

  constructor(window) {
    const observers = this.#observers;
    this.ownerDocument = window.document;
    window.MutationObserver = class {
      constructor(callback) { observers.push(callback); }
      observe() {}
      disconnect() {}
    };
  }

  closest() { return null; }

  querySelectorAll() { return this.children; }

  startEditor(richText) {
    this.#richText = richText;
    this.wasRich = true;
    this.textarea.isShown = !richText.hidesTextarea;
    if (richText.inside) this.children.push(richText.inside);
    this.#observers.forEach((callback) => callback());
  }

  /** Its last words do not reach the textarea. */
  removeEditor() {
    this.children = this.children.filter((child) => child !== this.#richText.inside);
    this.textarea.isShown = true;
    this.ownerDocument.activeElement = null;
  }

  type(target = this.#richText ? this.#richText.target : this.textarea) {
    const window = this.ownerDocument.defaultView;
    if (this.#richText?.focused) {
      this.ownerDocument.activeElement = this.#richText.focused;
      window.dispatchEvent(new Event("blur"));
    }
    if (!target) return;
    target.value += "word ";
    window.dispatchEvent(Object.assign(new Event("input"), { composedPath: () => [target] }));
  }

  fillTextarea() {
    if (this.#richText?.setsTextarea) this.textarea.value += "word ";
  }
}
