// Whether the fields of this page's forms have the editor's last words. Back restores nothing else.
//
// Many rich-text editors fill their textarea only at a submission. Ada types "ferry", presses Preview, types "quay"
// and saves by script. After Back, the page has the revision of "ferry quay", and the words "ferry".

/** @typedef {HTMLInputElement | HTMLTextAreaElement} Field */

/** A rich-text editor may cancel the earlier ones, and then no `input` follows. */
const inputEvents = ["beforeinput", "paste", "cut", "input"];

const frameNames = ["iframe", "object", "embed"];

/** Scripts set these for other purposes, and they have no words of hers. */
const wordlessTypes = ["hidden", "checkbox", "radio", "file", "submit", "button", "reset", "image"];

/** @type {(root: ParentNode) => Element[]} */
const descendantsOf = (root) => [...root.querySelectorAll("*")]
  .flatMap((element) => (element.shadowRoot ? [element, ...descendantsOf(element.shadowRoot)] : element));

/**
 * Includes the form around a <byline-lock>, and the fields that join a form by their attribute `form`.
 * @type {(host: Element) => Element[]}
 */
function elementsOf(host) {
  const around = host.closest("form");
  const elements = around ? [around, ...descendantsOf(around)] : descendantsOf(host);
  const forms = elements.filter(({ localName }) => localName === "form");
  // A field named "elements" hides the form's property.
  return [...elements, ...forms.flatMap((form) => [...Reflect.get(HTMLFormElement.prototype, "elements", form)])];
}

/** @param {Element} element */
function mayHaveOwnText(element) {
  const isCustomField = Boolean(Reflect.get(element.constructor, "formAssociated"));
  return frameNames.includes(element.localName) || element.hasAttribute("contenteditable") || isCustomField;
}

/** @type {(element: Element) => element is Field} */
const isTextField = (element) => ["input", "textarea"].includes(element.localName)
  && !wordlessTypes.includes(/** @type {Field} */ (element).type);

/** @param {Element} element */
export function isVisible(element) {
  if (!element.checkVisibility?.({ checkOpacity: true, checkVisibilityCSS: true })) return false;
  const { width, height, right } = element.getBoundingClientRect();
  return width > 1 && height > 1 && right + (element.ownerDocument?.defaultView?.scrollX ?? 0) > 0;
}

/** @param {Field} target */
const isNamedField = ({ localName, name }) => ["input", "textarea", "select"].includes(localName) && Boolean(name);

/** @param {Document} page */
function hasFocusInFrame(page) {
  let focused = page.activeElement;
  while (focused?.shadowRoot?.activeElement) focused = focused.shadowRoot.activeElement;
  return frameNames.includes(focused?.localName ?? "");
}

export class FormFields {
  /** It lasts, because an editor may be removed and take her words with it. */
  #isInDoubt = false;
  /**
   * Each <byline-lock> of the page, with the fields that she has typed into.
   * @type {Map<Element, Set<Element>>}
   */
  #hosts = new Map();
  /**
   * What each field had when the page was shown, or after her last input.
   * @type {WeakMap<Element, string>}
   */
  #values = new WeakMap();

  /**
   * @param {Element} host a <byline-lock>
   * @param {(hasLastWords: boolean) => void} onLeave called when she leaves the page
   * @param {AbortSignal} signal aborts when the element leaves its place in the page
   */
  watch(host, onLeave, signal) {
    const page = host.ownerDocument;
    const window = /** @type {Window & typeof globalThis} */ (page.defaultView);
    const listen = (/** @type {string} */ type, /** @type {(event: Event) => void} */ listener) =>
      window.addEventListener(type, listener, { capture: inputEvents.includes(type), signal });
    const lookForEditors = () => { this.#isInDoubt ||= elementsOf(host).some(mayHaveOwnText); };
    const observer = new window.MutationObserver(lookForEditors);
    observer.observe(host.closest("form") ?? host, { subtree: true, childList: true, attributeFilter: ["contenteditable"] });
    signal.addEventListener("abort", () => {
      observer.disconnect();
      this.#hosts.delete(host);
    });
    this.#hosts.set(host, new Set());
    lookForEditors();
    this.#noteValues(elementsOf(host).filter((element) => !this.#values.has(element)));
    // The browser has restored the fields by then.
    listen("pageshow", () => this.#noteValues(elementsOf(host)));
    for (const type of inputEvents) listen(type, (event) => this.#noteInput(/** @type {Field} */ (event.composedPath()[0])));
    // Input in a frame never reaches the page. Firefox names the focused frame only after the event.
    listen("blur", () => setTimeout(() => { this.#isInDoubt ||= hasFocusInFrame(page); }));
    listen("pagehide", () => {
      this.inspect();
      onLeave(!this.#isInDoubt);
    });
  }

  /** Call this at each save. */
  inspect() {
    for (const [host, typedFields] of this.#hosts) {
      if (this.#isInDoubt) return;
      const elements = elementsOf(host);
      const hasLostField = [...typedFields].some((field) => !elements.includes(field));
      this.#isInDoubt = hasLostField || hasFocusInFrame(host.ownerDocument)
        || elements.some((element) => mayHaveOwnText(element) || this.#mayBeCopy(element));
    }
  }

  /** @param {Element} element */
  #mayBeCopy(element) {
    if (!isTextField(element)) return false;
    const isHiddenTextarea = element.localName === "textarea" && !isVisible(element);
    const wasSetByScript = ![element.defaultValue, this.#values.get(element)].includes(element.value);
    return isHiddenTextarea || wasSetByScript;
  }

  /** @param {Element[]} elements */
  #noteValues(elements) {
    for (const field of elements.filter(isTextField)) this.#values.set(field, field.value);
  }

  /** @param {Field} target */
  #noteInput(target) {
    if (this.#isInDoubt) return;
    const [, typedFields] = [...this.#hosts].find(([host]) => elementsOf(host).includes(target)) ?? [];
    this.#isInDoubt = !typedFields || !isNamedField(target) || !isVisible(target);
    typedFields?.add(target);
    this.#noteValues([target]);
  }
}
