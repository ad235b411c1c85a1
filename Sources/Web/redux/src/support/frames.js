// Editors such as TinyMCE keep their text in a frame, whose events never reach the page.

/**
 * An element's open shadow root, or the document of a same-origin frame.
 * @type {(element: Element) => Document | ShadowRoot | null | undefined}
 */
export const innerRoot = (element) => element.shadowRoot ?? /** @type {HTMLIFrameElement} */ (element).contentDocument;

/**
 * All such roots inside `root`, at any depth.
 * @type {(root: ParentNode) => (Document | ShadowRoot)[]}
 */
export const innerRoots = (root) => [...root.querySelectorAll("*")].map(innerRoot)
  .flatMap((inner) => (inner ? [inner, ...innerRoots(inner)] : []));

/** @type {(root: Node) => root is Document} */
export const isDocument = (root) => root.nodeType === Node.DOCUMENT_NODE;

/**
 * Calls `visit` with the documents of the same-origin frames, and again whenever a frame may have a new one.
 * `document.open()` keeps a document but removes its listeners, so `visit` must add the same ones each time.
 * @param {Document | HTMLElement} root
 * @param {(frames: Document[]) => void} visit
 * @param {AbortSignal} signal
 */
export function watchFrames(root, visit, signal) {
  const window = (root.ownerDocument ?? root).defaultView;
  if (!window?.frames) return;
  const onLoad = (/** @type {Event} */ { target }) => /** @type {Node} */ (target).nodeName === "IFRAME" && scan();
  const scan = () => {
    const roots = innerRoots(root);
    for (const one of [root, ...roots]) one.addEventListener("load", onLoad, { capture: true, signal });
    visit(roots.filter(isDocument));
  };
  // A frame can get the focus before it has loaded.
  window.addEventListener("blur", scan, { signal });
  scan();
}

/**
 * Listens in `root` and in its frames.
 * @type {(root: Document | HTMLElement, types: string[], listener: (event: Event) => void, signal: AbortSignal) => void}
 */
export function listenWithFrames(root, types, listener, signal) {
  const listen = (/** @type {EventTarget} */ target) => {
    for (const type of types) target.addEventListener(type, listener, { capture: true, passive: true, signal });
  };
  listen(root);
  watchFrames(root, (frames) => frames.forEach(listen), signal);
}
