// The websites under Details. An address is only ever typed: no link fills it in.

import { request } from "./api.js";
import { Sheet, button, element, field, paragraph } from "./controls.js";
import { make } from "./dom.js";
import { t } from "./language.js";
import { originOf } from "./site-address.js";
import { attempt } from "./toast.js";

/** @import { Byline } from "../redux/byline-redux.js" */
/** @import { Dispatch } from "./state.js" */
/** @typedef {{origin: string, fixed: boolean}} Site */

/** @type {(origin: string, allowed: boolean, dispatch: Dispatch) => Promise<void>} */
const setAllowed = async (origin, allowed, dispatch) =>
  showSites(await request("/v1/board/origins", { origin, allowed }), dispatch);

/** @type {(sites: Site[], dispatch: Dispatch) => void} */
function showSites(sites, dispatch) {
  dispatch("board/sitesLoaded", sites);
  const items = sites.map(({ origin, fixed }) => {
    if (fixed) return make("li", {}, paragraph(t("{site}: allowed in this machine's settings", { site: origin })));
    const remove = () => attempt(() => setAllowed(origin, false, dispatch));
    const label = t("Remove {name}", { name: origin });
    return make("li", {}, paragraph(origin), button(t("Remove"), remove, { class: "quiet", "aria-label": label }));
  });
  element("sites").replaceChildren(...items);
}

/** @param {Dispatch} dispatch */
function openAddition(dispatch) {
  new Sheet(t("Allow a site")).fill(
    [
      paragraph(
        t("Allow only your newsroom's CMS. The site can then ask to see locks, and to claim articles in your name."),
      ),
      field(t("The site's address"), "address", { required: true, inputmode: "url", spellcheck: "false" }),
    ],
    [{ label: t("Allow"), run: ({ address = "" }) => setAllowed(originOf(address), true, dispatch) }],
  );
}

/** @type {(byline: Byline, dispatch: Dispatch) => void} */
export function followSites(byline, dispatch) {
  // The status line reports a daemon that does not answer.
  const load = () => request("/v1/board/origins").then((sites) => showSites(sites, dispatch), () => {});
  element("add-site").addEventListener("click", () => openAddition(dispatch));
  element("details").addEventListener("toggle", load);
  byline.listen(({ payload }) => payload?.event === "snapshot" && load());
}
