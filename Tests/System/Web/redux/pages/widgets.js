// A CMS whose form has real editors. Tests read it through `app`.
/* global CodeMirror, jQuery, tinymce */

import { createByline } from "./byline-redux.js";

const byID = (id) => document.getElementById(id);
const [lock, form] = [document.querySelector("byline-lock"), document.forms[0]];
const byline = createByline({
  url: "http://127.0.0.1:7948", token: new URLSearchParams(location.search).get("token"),
  onYield: () => { app.yields += 1; },
});

const shadow = byID("shadow").attachShadow({ mode: "open" });
shadow.innerHTML = "<input value=Ada><select><option>Left<option>Right</select>";
const code = CodeMirror.fromTextArea(byID("code"));
jQuery("#desk").select2();
const [framed] = await tinymce.init({
  selector: "#framed", license_key: "gpl", height: 220, menubar: false, plugins: "lists table",
  toolbar: "bullist aligncenter fontsizeinput",
});

const app = globalThis.app = {
  byline, yields: 0, submissions: 0, foreignText: "",
  /** A save lasts until this settles. */
  server: null,
  /** All that a save would store. */
  content: () => [
    ...[form, shadow].flatMap((root) => [...root.querySelectorAll("input:not(.tox *), select, #notes")])
      .map((field) => (field.type === "checkbox" ? field.checked : field.value)),
    code.getValue(), byID("rich").innerHTML, framed.getContent(), app.foreignText,
  ],
};

addEventListener("message", ({ data }) => { app.foreignText = data; });
byID("list").onmousedown = (event) => event.preventDefault();
byID("list").onclick = () => document.execCommand("insertUnorderedList");
byID("sources").onclick = () => byID("actions").append(document.createElement("input"));
// As sortable lists do, it moves the item before the drop.
byID("order").ondragstart = ({ target }) => {
  byID("order").ondragenter = (event) => event.target !== target && byID("order").append(target);
};
form.onsubmit = (event) => {
  event.preventDefault();
  app.submissions += 1;
  app.saved = byline.save("budget", async () => {
    await app.server;
    return ++byID("revision").value;
  });
};
lock.load = () => {
  code.setValue(Array.from({ length: 200 }, (_, line) => `Line ${line}`).join("\n"));
  byID("notes").value = "Call the mayor.";
  if (!byID("urgent").checked) byID("urgent").click();
  byID("slug").readOnly = true;
  byID("copy")?.remove();
  byID("slug").after(Object.assign(byID("headline").cloneNode(), { id: "copy" }));
  // The frame has the page's origin until it has loaded.
  byID("foreign").src = `data:text/html,<input style="width: 60px" oninput="parent.postMessage(value, '*')">`;
  byID("foreign").onload = () => { app.isReady = true; };
};

byline.createStore();
byline.defineElements();
byline.start();
