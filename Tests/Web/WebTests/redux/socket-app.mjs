// A small CMS that was written for a socket.io server. It knows nothing of Byline: `io` is what its bundler
// resolves "socket.io-client" to. Its store applies its own actions, and dispatches each event that it gets.

import { redux } from "./support.mjs";

export const types = {
  articlesRequested: "SESSIONS_LISTED", userStartedEditing: "EDITING_BEGAN", userCurrentlyEditing: "EDITING_GOES_ON",
  userStoppedEditing: "EDITING_ENDED", articleLocked: "EDITING_REFUSED",
};

function sessions(state = {}, { type, payload }) {
  switch (type) {
    case types.articlesRequested: return payload.channel ? state : payload;
    case types.userStartedEditing: return { ...state, [payload.article]: payload };
    case types.userStoppedEditing:
      return Object.fromEntries(Object.entries(state).filter(([article]) => article !== payload.article));
    default: return state;
  }
}

const rootReducer = redux.combineReducers({ sessions });

/** `mayWrite` is the line that the port adds to the autosave. */
export function openSocketApp(io, { user, channel, database, mayWrite }) {
  const socket = io("https://cms.example");
  const store = redux.createStore(rootReducer);
  const received = [];
  for (const event of Object.keys(types)) {
    socket.on(event, (action) => {
      received.push(event);
      store.dispatch(action);
    });
  }
  const send = (key, fields) => {
    const action = { type: types[key], key, payload: { timestamp: new Date().toISOString(), ...fields } };
    socket.emit(key, { ...action.payload, type: action.type });
    store.dispatch(action);
  };
  return {
    socket, received,
    sessions: () => store.getState().sessions,
    list: () => send("articlesRequested", { channel }),
    open: (article) => send("userStartedEditing", { article, user, channel }),
    close: (article) => send("userStoppedEditing", { article, user, channel }),
    type(article, text) {
      send("userCurrentlyEditing", { article, user, channel });
      if (mayWrite(article)) database.set(article, text);
    },
  };
}

/** The rules of FromSocketIO.md. */
export const rules = {
  start: "userStartedEditing", stop: "userStoppedEditing", list: "articlesRequested", refused: "articleLocked",
  ignore: ["userCurrentlyEditing"],
  article: (data) => data.article,
  share: ({ article, timestamp, user, channel }) =>
    ({ article, timestamp, user: { id: user.id, name: user.name }, channel: { id: channel.id } }),
  reply: (event, data) => ({ type: types[event], payload: data }),
};

let pages = 0;

/** Each page has a copy of the module, with its own socket. */
export const newPage = async () => (await import(`../../../../Sources/Web/redux/socket.js?page=${++pages}`)).default;

/** The rules of FromSocketIO.md for redux-socket.io, with a list. */
export const actionRules = {
  actionEvent: "action",
  start: "server/START", stop: "server/STOP", list: "server/LIST", refused: "LOCKED", ignore: ["server/LOGIN"],
  article: ({ payload }) => payload.article,
  share: ({ payload: { article, user } }) => ({ payload: { article, user: { id: user.id, name: user.name } } }),
};

/** A store that uses its socket as redux-socket.io does. Its state lists the actions that it has reduced. */
export function openActionStore(socket, ...middlewares) {
  const send = () => (next) => (action) => {
    if (action.type.startsWith("server/")) socket.emit("action", action);
    return next(action);
  };
  const list = (state, action) => (state ? [...state, action] : []);
  const store = redux.createStore(list, redux.applyMiddleware(...middlewares, send));
  socket.on("action", store.dispatch);
  return store;
}

/** The first value of each event of this name from now on. */
export function record(socket, event) {
  const heard = [];
  socket.on(event, (value) => heard.push(value));
  return heard;
}
