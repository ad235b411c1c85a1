// Stops a page whose browser blocks site data, where every use of its storage throws. connection.js imports this:
// it uses the storage as it loads, and a link that is not redeemed yet still works after a reload.

import { t } from "./language.js";

try {
  for (const storage of [localStorage, sessionStorage]) storage.getItem("");
} catch (error) {
  const gate = /** @type {HTMLElement} */ (document.getElementById("gate"));
  gate.textContent = t(
    "This browser blocks site data, so Byline cannot keep you signed in. " +
      "In its settings, allow cookies and site data for {host}. Then reload this page.",
    { host: location.hostname },
  );
  gate.hidden = false;
  document.body.classList.add("refused");
  throw error;
}
