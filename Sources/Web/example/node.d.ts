// Lets the type checker read server.mjs without the package @types/node.
declare module "node:*";
