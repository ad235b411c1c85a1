// Tells the board's own uncaught errors from those of scripts that a browser or an extension injects.

/**
 * Whether one of the board's modules was running. An injected script may have the page's own address.
 * @param {{error?: any, reason?: any, filename?: string}} event an `error` or an `unhandledrejection`
 * @param {string} directory the URL of the modules, with its last slash
 */
export function isOwnError({ error, reason, filename }, directory) {
  const locations = `${filename} ${(error ?? reason)?.stack}`;
  const paths = locations.split(directory).slice(1);
  return paths.some((path) => /^[\w-]+\.js\b/.test(path));
}
