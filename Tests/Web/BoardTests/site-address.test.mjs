import assert from "node:assert/strict";
import { test } from "node:test";
import { load } from "./support.mjs";

const { originOf } = await load("site-address.js");

test("an address without a scheme means HTTPS, unless it is on this machine", () => {
  for (const [address, origin] of [
    ["cms.example/articles", "https://cms.example"],
    ["127.0.0.1:9000", "http://127.0.0.1:9000"],
    ["LocalHost:3000/admin", "http://localhost:3000"],
    ["cms.localhost", "http://cms.localhost"],
    ["[::1]:443", "http://[::1]:443"],
    ["https://localhost:9000", "https://localhost:9000"],
    ["localhost.example", "https://localhost.example"],
    ["127.0.0.1.example", "https://127.0.0.1.example"],
    ["localhost@cms.example", "https://cms.example"],
  ]) assert.equal(originOf(address), origin);
});

test("what is no site's address gets an example", () => {
  for (const address of ["", "my cms", "ftp://cms.example", "localhost:port"]) {
    assert.throws(() => originOf(address), /such as https:\/\/cms\.example/);
  }
});
