import assert from "node:assert/strict";
import { test } from "node:test";
import { grace, load, local, lock, slice } from "./support.mjs";

const { News } = await load("news.js");

function following(newsroom) {
  const news = new News();
  assert.deepEqual(news.of({ event: "snapshot" }, newsroom), []);
  return news;
}

test("a notice is news only once, and only while it is fresh", () => {
  const news = following(slice());
  const event = { event: "lost", notice: "1", at: local("14:59:55") };
  const newsroom = slice({ notices: [event] });
  assert.deepEqual(news.of(event, newsroom), [event]);
  assert.deepEqual(news.of(event, newsroom), []);
  assert.deepEqual(news.of({ ...event, notice: "2", at: local("14:59") }, newsroom), []);
});

test("after a break, personal events come at once and the others as one summary", () => {
  const news = following(slice({ locks: [lock("constructor", grace), lock("lead", grace)] }));
  const newsroom = slice({ locks: [lock("ferry", grace), lock("lead", grace)] });
  const texts = (event) => news.of({ event, text: event }, newsroom).map(({ text }) => text);
  assert.deepEqual(
    ["snapshot", "claimed", "given", "caughtUp", "caughtUp"].map(texts),
    [[], [], ["given"], ["Grace has held ferry since 14:03.", "constructor is free."], []]);
});

test("a colleague is not reported as offline while the user's own machine is", () => {
  const members = [{ ...grace, state: "gone" }];
  for (const [cutOff, told] of [[false, ["Grace is offline."]], [true, []]]) {
    const [news, after] = [following(slice()), { ...slice({ members }), daemon: { instance: 1, cutOff } }];
    const texts = (event) => news.of({ event, text: "Grace is offline." }, after).map(({ text }) => text);
    assert.deepEqual(texts("memberGone"), told);
    news.of({ event: "snapshot" }, slice());
    news.of({ event: "caughtUp" }, slice());
    assert.deepEqual(["snapshot", "caughtUp"].flatMap(texts), told);
  }
});

test("a restart of the daemon is reported", () => {
  assert.match(following(slice()).of({ event: "snapshot" }, slice({ instance: 2 }))[0].text, /restarted/);
});

test("a repeated request is news, but not its replay after a break", () => {
  const asked = { event: "asked", article: "lead", by: grace, message: "Please" };
  const newsroom = slice({ questions: [asked] });
  const news = following(newsroom);
  assert.deepEqual(news.of(asked, newsroom), [asked]);
  news.of({ event: "snapshot" }, slice());
  assert.deepEqual(news.of(asked, newsroom), []);
  assert.equal(news.of({ ...asked, message: "Now" }, newsroom).length, 1);
});

test("freshness and days follow the daemon's clock", async () => {
  const { News, time, useClock } = await load(["news.js", "words.js", "clock.js"]);
  const event = { event: "lost", notice: "1", at: local("09:00", "2025-07-14") };
  useClock(() => Date.parse(event.at) + 1000);
  const news = new News();
  news.of({ event: "snapshot" }, slice());
  assert.deepEqual(news.of(event, slice()), [event]);
  assert.equal(time(event.at), "09:00");
});

test("a new stream repeats open requests and notices, but a request that is made again is new", () => {
  const [asked, lost] = [{ event: "asked", article: "lead", by: grace }, { event: "lost", notice: "1" }];
  const news = following(slice({ questions: [asked], notices: [lost] }));
  assert.equal(news.isRepeated(asked), false);
  news.of({ event: "snapshot" }, slice());
  assert.deepEqual([asked, lost, { ...lost, notice: "2" }].map((event) => news.isRepeated(event)), [true, true, false]);
});
