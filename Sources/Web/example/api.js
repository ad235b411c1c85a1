// Requests to the CMS's own server.

/**
 * Returns the answer's JSON, or throws the server's reason.
 * @type {(method: string, path: string, body?: object, signal?: AbortSignal) => Promise<any>}
 */
export async function request(method, path, body, signal) {
  const response = await fetch(path, { method, body: JSON.stringify(body), signal }).catch(() => null);
  if (!response) throw new Error("the CMS's server does not answer");
  if (!response.ok) throw new Error(await response.text());
  return response.json();
}
