// Byline for Redux apps. The manual begins at integrator/README.md, and byline-redux.d.ts has the types.
//
// The daemon serves this file and those in src as one module. JoinedModule.swift joins them, and states
// the rules that they must follow. Keep each export below on one line.

export { askForArticle, declineRequest, giveArticle, stopWaiting, waitForArticle } from "./src/store/actions.js";
export { emitAction, events, matchers, replayWindow, startEditingArticle, stopEditingArticle } from "./src/store/actions.js";
export { createByline } from "./src/client.js";
export { converge, convergeOptimistically } from "./src/sharing/converge.js";
export { Refused, causeOf } from "./src/support/errors.js";
export { redeem } from "./src/connection/http.js";
export { initialState, reducer } from "./src/store/reducer.js";
export { setUpByline } from "./src/set-up.js";
export { signIn } from "./src/connection/sign-in.js";
