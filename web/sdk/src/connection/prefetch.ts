import type { Clock } from "../clock.js";

/** How much work a worker with fast handlers prefetches. */
const pipelineMs: number = 100;
/** How long a job may stay unstarted before the worker shrinks its prefetch. */
const shrinkAfterMs: number = 500;
/**
 * The further time until the worker returns its unstarted jobs. Jobs that the gateway assigned under the larger
 * prefetch arrive in this time, so they cannot overtake the returned ones.
 */
const releaseAfterMs: number = 500;

/** The content of aether.v1.Prefetch. */
export interface Prefetch {
  jobs: number;
  onePerSender: boolean;
}

/** What a prefetcher needs of its inbox. */
export interface PrefetchParts<Job> {
  clock: Clock;
  concurrency: number;
  maxUnacked: number;
  /** The handlers run one message of a sender at a time. */
  ordered: boolean;
  /** How many deliveries of a job the current session has made. */
  deliveries(job: Job): number;
  /** The prefetch may have changed. */
  shrunk(): void;
  /** The unstarted jobs are overdue. */
  overdue(): void;
}

/**
 * Derives a pool worker's prefetch: the number of jobs that it can start now or, once its handlers have proved fast,
 * a pipeline of 100 ms of work.
 */
export class Prefetcher<Job> {
  readonly #queued = new Map<Job, number>(); // the time of arrival, oldest first
  readonly #started = new Map<Job, number>(); // the time of the start, until the job is settled
  #depth: number = 0; // the length of the pipeline; 0 while handlers are slow or unknown
  #shrunkAt: number | undefined; // set while an unstarted job is overdue
  #cancelCheck: (() => void) | undefined;

  constructor(private readonly parts: PrefetchParts<Job>) {}

  /** The prefetch of a worker that runs `handling` handlers and could start `free` more. */
  wanted(handling: number, free: number): Prefetch {
    const { concurrency, maxUnacked, ordered } = this.parts;
    const running: number = this.running();
    // With manual acks a job may outlive its handler. It then blocks no later job of its sender.
    const blocking: boolean = ordered && running <= handling;
    return {
      jobs: Math.min(Math.max(running + free, this.#depth), maxUnacked),
      onePerSender: blocking && this.#depth < Math.min(concurrency, maxUnacked),
    };
  }

  /** The jobs that a handler has taken, and that are not settled. */
  get startedJobs(): Job[] {
    return [...this.#started.keys()];
  }

  /** A job has joined the queue. */
  queued(job: Job): void {
    this.#queued.set(job, this.parts.clock.now());
    if (!this.#cancelCheck) this.checkIn(shrinkAfterMs);
  }

  /** A handler has taken a job from the queue. */
  started(job: Job): void {
    this.#queued.delete(job);
    this.#started.set(job, this.parts.clock.now());
  }

  /**
   * Adapts the pipeline to a started job that has ended. Each fast success adds one job, so the depth doubles per round
   * trip. A failure proves no speed: a worker whose dependency is down must not attract the pool's jobs.
   */
  settled(job: Job, failed: boolean): void {
    const since: number | undefined = this.#started.get(job);
    if (since === undefined) return;
    const took: number = this.parts.clock.now() - since;
    const fits: number = Math.min((Math.floor(pipelineMs / Math.max(took, 0.001)) + 1) * this.#started.size, this.parts.maxUnacked);
    this.#started.delete(job);
    if (took >= pipelineMs) this.#depth = 0;
    else if (this.#depth > fits) this.#depth = Math.max(fits, this.#depth >> 1);
    else if (this.#depth < fits && !failed && this.#shrunkAt === undefined) this.#depth++;
  }

  /** Forgets the unstarted jobs and the pipeline. */
  reset(): void {
    this.#cancelCheck?.();
    this.#cancelCheck = undefined;
    this.#queued.clear();
    this.#depth = 0;
    this.#shrunkAt = undefined;
  }

  /** A job from an earlier session occupies a handler, but counts only after the gateway has delivered it again. */
  private running(): number {
    let running: number = 0;
    for (const job of this.#started.keys()) running += this.parts.deliveries(job);
    return running;
  }

  private checkIn(ms: number): void {
    this.#cancelCheck = this.parts.clock.after(ms, (): void => this.check());
  }

  /** Shrinks the prefetch when the oldest unstarted job is overdue, and later reports the jobs. */
  private check(): void {
    this.#cancelCheck = undefined;
    const now: number = this.parts.clock.now();
    const [oldest] = this.#queued.values();
    if (oldest === undefined || now - oldest < shrinkAfterMs) {
      this.#shrunkAt = undefined;
      if (oldest !== undefined) this.checkIn(oldest + shrinkAfterMs - now);
    } else if (this.#shrunkAt === undefined) {
      this.#depth = 0;
      this.#shrunkAt = now;
      this.checkIn(releaseAfterMs);
      this.parts.shrunk();
    } else {
      this.parts.overdue();
    }
  }
}
