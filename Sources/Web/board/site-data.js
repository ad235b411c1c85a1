// Stops a page whose browser blocks site data, where every use of its storage throws. A page imports this first:
// other modules use the storage as they load, and a link that is not redeemed yet still works after a reload.

try {
  for (const storage of [localStorage, sessionStorage]) storage.getItem("");
} catch (error) {
  const gate = /** @type {HTMLElement} */ (document.getElementById("gate"));
  gate.textContent =
    "This browser blocks site data, so Byline cannot keep you signed in. " +
    `In its settings, allow cookies and site data for ${location.hostname}. Then reload this page.`;
  gate.hidden = false;
  document.body.classList.add("refused");
  throw error;
}
