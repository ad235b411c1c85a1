// Editors such as TinyMCE keep their text in a frame, whose events never reach the page.

/**
 * The documents of the same-origin frames inside `root`, at any depth.
 * @type {(root: ParentNode) => Document[]}
 */
export const frameDocuments = (root) => [...root.querySelectorAll("iframe")]
  .flatMap(({ contentDocument: inner }) => (inner ? [inner, ...frameDocuments(inner)] : []));

/**
 * Calls `visit` for each such document, and again whenever one may be new. `document.open()` keeps a
 * document but removes its listeners, so `visit` must add the same ones each time.
 * @param {Document | HTMLElement} root
 * @param {(frame: Document) => void} visit
 * @param {AbortSignal} signal
 */
export function watchFrames(root, visit, signal) {
  const window = (root.ownerDocument ?? root).defaultView;
  if (!window?.frames) return;
  const onLoad = (/** @type {Event} */ { target }) => /** @type {Node} */ (target).nodeName === "IFRAME" && scan();
  const scan = () => {
    for (const frame of frameDocuments(root)) {
      frame.addEventListener("load", onLoad, { capture: true, signal });
      visit(frame);
    }
  };
  root.addEventListener("load", onLoad, { capture: true, signal });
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
  watchFrames(root, listen, signal);
}
