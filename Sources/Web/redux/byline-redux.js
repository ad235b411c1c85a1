// Byline for Redux apps. The manual begins at integrator/README.md, and byline-redux.d.ts has the types.
//
// The daemon serves this file and those in src as one module. JoinedModule.swift joins them, and states
// the rules that they must follow. Keep each export below on one line.

export { askForArticle, declineRequest, giveArticle, stopWaiting, waitForArticle } from "./src/actions.js";
export { emitAction, events, matchers, replayWindow, startEditingArticle, stopEditingArticle } from "./src/actions.js";
export { createByline } from "./src/client.js";
export { converge, convergeOptimistically } from "./src/converge.js";
export { Refused, causeOf } from "./src/errors.js";
export { redeem } from "./src/http.js";
export { initialState, reducer } from "./src/reducer.js";
export { setUpByline } from "./src/set-up.js";
export { signIn } from "./src/sign-in.js";
