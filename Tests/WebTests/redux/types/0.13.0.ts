// Code that compiles against the types of 0.13.0, and so must go on compiling.

import type { BylineClient, BylineElements } from "byline-redux";
import io, { Socket } from "byline-redux/socket";

export const attributes: BylineElements["byline-lock"] = { article: 7, headline: "Budget", revision: "r1", fields: true };
export const report = (byline: BylineClient): boolean => byline.saved("budget", 42).isDone;

io.configure({ actionEvent: "action", start: "START", stop: "STOP", article: ({ payload }) => payload.article });
const socket: Socket = io();
export const id: string | undefined = socket instanceof Socket ? socket.id : undefined;
socket.on("connect_error", (error) => error.message).removeListener("noted");
socket.removeAllListeners();
socket.close();
