// A post exists only in memory until its receipt arrives. So the result of the work that has made it, such as an ack or the
// completion of a task, waits for that receipt. After a crash, the work then runs again.
import { AetherError } from "../errors.js";

/** The part of AsyncLocalStorage that holds the posts of the running work. */
export interface PostStorage {
  run<T>(posts: WorkPosts, f: () => T): T;
  getStore(): WorkPosts | undefined;
}

let storage: PostStorage | undefined;

/** Sets the process's storage. A browser has none, so all its posts are loose. */
export function keepPostsIn(own: PostStorage): void {
  storage = own;
}

/** Follows posts until their outcomes. */
export class PostSet {
  made: number = 0;
  /** The error of the first post that has failed. */
  failure: AetherError | undefined;
  /** Resolves when the posts so far have their outcomes. It is undefined if all have. */
  pending: Promise<void> | undefined;

  add(outcome: Promise<AetherError | undefined>): void {
    const earlier: Promise<void> | undefined = this.pending;
    const all: Promise<void> = outcome.then(async (error: AetherError | undefined): Promise<void> => {
      this.failure ??= error;
      await earlier;
      if (this.pending === all) this.pending = undefined;
    });
    this.made++;
    this.pending = all;
  }
}

/**
 * The posts of one run of a handler or a step. The session cannot tell to which work a post outside a handler belongs. So the
 * result also waits for these loose posts if the program has made one during the work, but their failure fails no work.
 */
export class WorkPosts {
  readonly own: PostSet = new PostSet();
  /** The work has its result, so further posts are loose. */
  ended: boolean = false;
  readonly #looseBefore: number;

  constructor(private readonly loose: PostSet) {
    this.#looseBefore = loose.made;
  }

  get hasAny(): boolean {
    return this.own.made > 0 || this.loose.made !== this.#looseBefore;
  }

  /** Calls a function whose posts belong to this work. */
  run<T>(work: () => T): T {
    return storage ? storage.run(this, work) : work();
  }

  /** Waits for the work's posts, and returns the first failure of its own ones. */
  async wait(): Promise<AetherError | undefined> {
    if (this.loose.made !== this.#looseBefore) await this.loose.pending;
    await this.own.pending;
    const { failure } = this.own;
    return failure && new AetherError(failure.code, `a post has failed: ${failure.message}`, { cause: failure, details: failure.details });
  }
}

/** Returns the set to which a post of the running code belongs. */
export function currentPosts(loose: PostSet): PostSet {
  const work: WorkPosts | undefined = storage?.getStore();
  return work && !work.ended ? work.own : loose;
}

/** Runs a function of the program, and waits for its posts. The function's own error takes precedence. */
export async function withPosts<T>(loose: PostSet, work: () => T): Promise<Awaited<T>> {
  const posts: WorkPosts = new WorkPosts(loose);
  let result: Awaited<T>;
  let failure: AetherError | undefined;
  try {
    result = await posts.run(work);
  } finally {
    posts.ended = true;
    if (posts.hasAny) failure = await posts.wait();
  }
  if (failure) throw failure;
  return result;
}
