// Types of testing.js.

import type { Revision, StandardAction } from "./byline-redux.js";

/**
 * A simulated colleague; `createByline({ fetch: member.fetch })` makes one of the CMS under test.
 * Without a browser, the clients of one member share their drafts, as its tabs would. A client gets another one's draft
 * once that one has closed the article, or is stopped. So `byline.stop()` stands for a tab that has crashed.
 */
export interface TestMember {
  readonly id: string;
  readonly editor: string;
  readonly fetch: typeof globalThis.fetch;
  /** Gives whether the article was free, or this member's already. With `reserve`, the lock outlasts `shutDown()`. */
  claim(article: string, details?: { title?: string; desk?: string; reserve?: boolean }): boolean;
  /** Gives whether this member had it. With `unsaved`, the next holder is told that unsaved changes remain here. */
  release(article: string, details?: { revision?: Revision; unsaved?: boolean }): boolean;
  /** The articles that this member reads. */
  readonly viewing: string[];
  /** Reads these articles without holding them, and no others. */
  view(...articles: string[]): void;
  /** Records a save; gives whether this member holds the article. */
  save(article: string, revision: Revision): boolean;
  take(article: string): void;
  /** Joins the line, or claims the article if it is free. A release passes it to the first member in the line. */
  wait(article: string): void;
  /** Asks the holder, and joins the line; gives whether there is a colleague to ask. The request never expires. */
  ask(article: string, details?: { message?: string }): boolean;
  /** Gives whether this member was in the line. */
  stopWaiting(article: string): boolean;
  /** Hands the article at once to the first colleague who has asked; gives whether there was a request. */
  give(article: string): boolean;
  /** Declines that request; gives whether there was one. */
  decline(article: string, details?: { message?: string }): boolean;
  /** Switches the machine off for good. Its articles become free, unless they are reserved or have unsaved changes. */
  shutDown(details?: { unsaved?: boolean }): void;
  /** Asks the holder's tabs to save, as a daemon does before a take-over. */
  requestYield(article: string): void;
  /** Gives the action's id. */
  emit(action: StandardAction): string;
  /** Neither hears others' actions nor is heard, until `heal()`. */
  cut(): void;
  heal(): void;
  /** While it is offline, its daemon answers, but cannot confirm any lock. A form then offers Edit anyway. */
  setOffline(isOffline: boolean): void;
  /**
   * Its pages get no answer until `startDaemon()`, as on a machine without Byline. With `behindProxy`, they get a
   * proxy's error page with the status 502.
   */
  stopDaemon(details?: { behindProxy?: boolean }): void;
  startDaemon(): void;
}
/** A tab's articles are released `grace` milliseconds after its stream closed: ten seconds, as a daemon does. */
export function createTestNewsroom(options?: { grace?: number }): { join(editor: string): TestMember };
