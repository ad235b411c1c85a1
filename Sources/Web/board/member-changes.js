// The dialogs that rename, promote or remove a member.

import { request } from "./api.js";
import { Sheet, field, paragraph } from "./controls.js";
import { make, setText } from "./dom.js";
import { editorID } from "./editors.js";
import { t } from "./language.js";
import { say } from "./toast.js";
import { checkedName } from "./typed-names.js";
import * as words from "./words.js";

/** @import { Board, Person } from "./state.js" */

/**
 * Without `confirmed`, the daemon only says what the change would do, or refuses it.
 * @type {(one: Person, verb: string, body?: object) => Promise<{text: string, sideEffects?: string[]}>}
 */
const change = ({ member }, verb, body = {}) => request(`/v1/members/${verb}`, { member, ...body });

/**
 * Whether this admin may remove another member. Only the daemon knows which of two admins is senior.
 * @param {Person} one
 */
export async function mayRemove(one) {
  try {
    if (one.role === "admin") await change(one, "remove");
    return true;
  } catch (error) {
    // The removal's own dialog reports any other failure.
    return /** @type {Error} */ (error).cause !== 403;
  }
}

/** @type {(self: Person, members: Person[]) => void} */
export function openRename(self, members) {
  const { editor } = self;
  const rename = async (/** @type {Record<string, string>} */ values) => {
    const name = checkedName(values.name);
    if (name !== editor) await request("/v1/members/rename", { editor: name });
    say(t("Your colleagues now see you as {name}.", { name }));
  };
  const entry = field(t("Your name"), "name", { value: editor, required: true, maxlength: 64 });
  const warning = make("p", { class: "problem", role: "status" });
  const colleagues = members.filter((one) => editorID(one) !== editorID(self)).map(({ member }) => member);
  entry.addEventListener("input", ({ target }) => {
    const namesakes = words.namesakes(/** @type {HTMLInputElement} */ (target).value);
    const machines = words.list(namesakes.filter(({ member }) => colleagues.includes(member)).map(words.machine));
    const text = t("This name is already in use: {machines}. Choose another name to avoid confusion.", { machines });
    setText(warning, machines && text);
  });
  new Sheet(t("Change your name")).fill([entry, warning], [{ label: t("Use this name"), run: rename }]);
  entry.querySelector("input")?.select();
}

const promotionFacts = [
  t("You cannot take the admin role back later, except by removing this colleague from the newsroom."),
  t(
    "Keep the recovery sheet that was printed when the newsroom was started. If your machine is lost, the new " +
      "admin needs that sheet to remove your machine from the newsroom.",
  ),
];

/**
 * What the page itself knows of a removal.
 * @param {Person} one
 * @param {Board} board
 */
function removalFacts({ member, role }, { members }) {
  const articles = members.find((one) => one.member === member)?.editing ?? [];
  const guests = members.filter(({ host }) => host === member).map(({ editor }) => editor);
  return [
    articles.length > 0 && t("This releases {articles} at once.", { articles: words.someArticles(articles) }),
    guests.length > 0 && t("The guests on that machine are removed too: {names}.", { names: words.list(guests) }),
    role === "admin" && t("This admin's unused invitations stop working."),
  ].filter(Boolean);
}

/**
 * @param {(string | false)[]} facts
 * @param {string[]} sideEffects only the daemon knows them, and words them in English
 */
function consequencesView(facts, sideEffects) {
  const items = [
    ...facts.map((fact) => make("li", { text: fact })),
    ...sideEffects.map((clause) => make("li", { lang: "en", text: words.sentence(clause) })),
  ];
  return items.length > 0 && make("ul", { class: "finding consequences" }, ...items);
}

/**
 * Asks the daemon what a change would mean, and then the admin.
 * @param {Person} one
 * @param {"promote" | "remove"} verb
 * @param {() => Board} board returns the current state
 */
export function openChange(one, verb, board) {
  const isRemoval = verb === "remove";
  const name = words.holder(one);
  const sheet = new Sheet(isRemoval ? t("Remove {name}", { name }) : t("Make {name} an admin", { name }));
  const [plan, outcome] = isRemoval
    ? [
        t("{name} would be removed from the newsroom permanently, and could join again only with a new code.", {
          name,
        }),
        t("{name} is removed.", { name }),
      ]
    : [
        t("{name} would become an admin, who can invite and remove members and appoint other admins.", { name }),
        t("{name} is an admin now.", { name }),
      ];
  const confirm = async (/** @type {object} */ values) => {
    const { text } = await change(one, verb, { ...values, confirmed: true });
    // A change can block all claims, which only the daemon's text says.
    say(board().daemon.policy === "quorum" ? words.withSummary(outcome, text) : outcome);
  };
  sheet.load(t("Loading…"), async () => {
    const { sideEffects = [] } = await change(one, verb);
    const facts = isRemoval ? removalFacts(one, board()) : promotionFacts;
    sheet.fill(
      [
        paragraph(plan),
        consequencesView(facts, sideEffects),
        isRemoval && field(t("Reason, which all members see"), "reason"),
      ],
      [{ label: isRemoval ? t("Remove permanently") : t("Make admin"), style: "danger", run: confirm }],
    );
  });
}
