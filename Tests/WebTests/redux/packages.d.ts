// The packages that the manual's complete app imports. manual.d.ts has the shapes of their functions.

declare module "redux" {
  export const { applyMiddleware, combineReducers, createStore }: typeof globalThis;
}

declare module "react" {
  export const { useEffect, useSyncExternalStore }: typeof globalThis;
  /** In JavaScript, an object may get more members than its first value had. */
  export function useState(initial: object): [any, (value: object) => void];
}

declare module "react-dom/client" {
  export function createRoot(container: Element | null): { render(element: unknown): void };
}
