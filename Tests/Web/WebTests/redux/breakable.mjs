// A member of the newsroom in memory whose daemon can be down.

export function breakable(member) {
  let isDown = false;
  const streams = new Set();
  return {
    async fetch(path, options) {
      if (isDown) throw new TypeError("fetch failed");
      const controller = new AbortController();
      streams.add(controller);
      options.signal.addEventListener("abort", () => controller.abort());
      return member.fetch(path, { ...options, signal: controller.signal });
    },
    break() {
      isDown = true;
      for (const stream of streams) stream.abort(new TypeError("network error"));
    },
    mend() { isDown = false; },
  };
}
