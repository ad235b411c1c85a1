// A guest in Firefox, on a host without Byline. test_guest_browsers.py runs it beside the example CMS,
// with her link in LINK.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Firefox, siteURL } from "./browsers.mjs";
import { eventually, grace, isHeldBy } from "./newsroom.mjs";

const shows = (selector, text) => document.querySelector(selector).textContent.includes(text);

test("in Firefox, a guest signs in, and the CMS saves her text before a take-over", async () => {
  const browser = await new Firefox().start({ alwaysMatch: { acceptInsecureCerts: true } });
  try {
    const board = await browser.open(process.env.LINK);
    await board.until("the link names her", shows, "[data-verb=sign-in]", "Noor");
    await board.run(() => document.querySelector("[data-verb=sign-in]").click());
    await board.until("her board is live", shows, "#status", "Connected to");
    const cms = await browser.open(`${siteURL}/other`);
    await cms.run((url) => location.assign(url), siteURL);
    await cms.until("the CMS is live", shows, "#status", "live");
    await cms.run(() => document.querySelector("#weather .edit").click());
    await cms.until("she may type", shows, "#page[data-state=editing]", "");
    await isHeldBy("Noor", "weather", 20);
    await board.until("her board has the lock", shows, "#rows [data-group=yours]", "weather");
    await cms.run(() => {
      const field = Object.assign(document.querySelector("textarea"), { value: "Rain until" });
      field.dispatchEvent(new Event("input"));
    });
    await eventually("Grace knows of her changes", async () =>
      (await grace.get("/v1/locks/weather")).changes.state === "unsaved", 20);
    const { lock } = await grace.ask("take", "weather", { confirmed: true });
    assert.equal(lock.handover.state, "saved");
    assert.equal((await (await fetch(`${siteURL}/articles/weather`)).json()).text, "Rain until");
    await board.until("her board has the notice", shows, "#strip", "Grace took over");
  } finally {
    await browser.end();
  }
});
