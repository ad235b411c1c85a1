// After Back, a form may save on its own last revision only if its fields had her last words.

import assert from "node:assert/strict";
import { test } from "node:test";
import { assertOutdated, leave, mayStore, pass, withTabs } from "./model-browser.mjs";
import { element, richTexts } from "./model-form.mjs";

const backTest = (title, body) => test(title, () => withTabs({ rule: mayStore }, body));

async function assertOutdatedAfterBack(tab) {
  await leave(tab);
  await assertOutdated(await tab.backToNewPage());
  await assertOutdated(await tab.backToNewPage());
}

for (const [kind, richText] of Object.entries(richTexts)) {
  for (const isRemoved of [false, true]) {
    backTest(`Back does not bring the words of a preview (${kind}${isRemoved ? ", removed" : ""})`, async ({ ada }) => {
      const page = await ada.load();
      assert.ok(await page.save());
      page.form.startEditor(richText);
      page.fillTextarea();
      assert.ok(await page.save());
      if (isRemoved) page.form.removeEditor();
      await assertOutdatedAfterBack(ada);
    });
  }
}

backTest("a frame counts even if it came and went between two saves", async ({ ada }) => {
  const page = await ada.load();
  page.form.startEditor(richTexts.frame);
  page.form.removeEditor();
  assert.ok(await page.save());
  await assertOutdatedAfterBack(ada);
});

backTest("Back is outdated if a script has changed a field after her last save", async ({ ada }) => {
  assert.ok(await (await ada.load()).save());
  ada.page.form.textarea.value = "An old draft.";
  await assertOutdatedAfterBack(ada);
});

backTest("Back is outdated if a field that she typed into has gone", async ({ ada }) => {
  const { form } = await ada.load();
  form.children.push(element("input", { name: "caption" }));
  form.type(form.children.at(-1));
  form.children.pop();
  assert.ok(await ada.page.save());
  await assertOutdatedAfterBack(ada);
});

backTest("Back is outdated without a <byline-lock>, also if an earlier page had one", async ({ ada }) => {
  assert.ok(await (await ada.load()).save());
  assert.equal((await ada.backToNewPage()).status, "held");
  ada.page.form.removal.abort();
  await assertOutdatedAfterBack(ada);
});

backTest("the revision that the module of 0.15.0 has remembered proves nothing", async ({ ada }) => {
  const page = await ada.load();
  page.form.removal.abort();
  assert.ok(await page.save());
  await leave(ada);
  const key = "byline-record page 1 budget";
  const { at, value } = JSON.parse(ada.sessionStorage.getItem(key));
  ada.sessionStorage.setItem(key, JSON.stringify({ at, value: { ...value, ownRevision: "1" } }));
  await assertOutdatedAfterBack(ada);
});

backTest("a restored value, or a script's hidden input, does not outdate a plain textarea", async ({ ada }) => {
  const { form, window } = await ada.load();
  form.children.push(element("input", { name: "title", value: "Restored" }));
  window.dispatchEvent(new Event("pageshow"));
  form.children[1].value = "A new token";
  window.dispatchEvent(new Event("blur"));
  await pass();
  assert.ok(await ada.page.save());
  assert.ok(await (await ada.backToNewPage()).save());
});

backTest("a rich-text editor can save after Back if nothing was saved before", async ({ ada }) => {
  (await ada.load()).form.startEditor(richTexts.usual);
  ada.page.fillTextarea();
  assert.ok(await (await ada.backToNewPage()).save());
});
