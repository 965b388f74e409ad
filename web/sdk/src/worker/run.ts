import type { Operation } from "../calls/rpc.js";
import type { Deferred } from "../events.js";
import { deferred } from "../events.js";
import type { TaskAssignment } from "../gen/aether/v1/task_pb.js";
import { Engine } from "../journal/engine.js";
import { holdError } from "../journal/onerror.js";
import type { OwnedTurn, Host, Mode, Outcome } from "../journal/runstate.js";
import { RunState } from "../journal/runstate.js";
import { Steps } from "../journal/steps.js";
import { invalid } from "../options.js";

/** One run of a handler. It gives a resumable call its engine, and decides the outcome when the handler has ended. */
export class Run extends RunState {
  readonly resumable: boolean;
  readonly readsMessages: boolean;
  /** Only a resumable call has these two. */
  readonly engine: Engine | undefined;
  readonly steps: Steps | undefined;
  readonly #givenUp: Deferred<Outcome> | undefined;

  constructor(host: Host, assignment: TaskAssignment, mode: Mode, turn: OwnedTurn) {
    super(host, assignment, mode, turn);
    const { resumable, ordered, messages = false } = mode;
    this.resumable = resumable;
    this.readsMessages = messages;
    if (resumable && assignment.call?.resumable) {
      this.engine = new Engine(this, ordered);
      this.steps = new Steps(this.engine);
      this.#givenUp = deferred();
    }
  }

  /** The engine, unless the running code belongs to a running step or has outlived the handler. */
  get engineOutsideSteps(): Engine | undefined {
    return this.engine?.state.closed || this.step?.ended === false ? undefined : this.engine;
  }

  /** Throws if `what` cannot be used here. */
  durable(what: string): { engine: Engine; steps: Steps } {
    const { engine, steps } = this;
    if (!this.resumable) throw invalid(`${what} needs the option resumable of serve`);
    if (!engine || !steps) throw invalid(`${what} cannot be used, because a handler that is not resumable has begun this call`);
    this.outsideStep(what);
    return { engine, steps };
  }

  /** Runs a handler until it ends or is released, and then waits for its running steps. */
  async execute(handler: () => Promise<void>): Promise<Outcome> {
    const ended: Promise<Outcome> = this.#replay(handler).then(
      (): Outcome => ({}),
      (error: unknown): Outcome => ({ thrown: { error } }),
    );
    let outcome: Outcome = await (this.#givenUp ? Promise.race([ended, this.#givenUp.promise]) : ended);
    if (this.engine && this.steps) outcome = await this.#close(this.engine, this.steps, outcome).catch((error: unknown): Outcome => ({ thrown: { error } }));
    this.over = true;
    return outcome;
  }

  async #replay(handler: () => Promise<void>): Promise<void> {
    if (this.engine) await this.engine.prepare();
    await this.host.context.run({ run: this }, handler);
  }

  async #close(engine: Engine, steps: Steps, outcome: Outcome): Promise<Outcome> {
    const { thrown } = outcome;
    engine.requireFit(outcome);
    if (thrown) holdError(engine, thrown.error, steps.failedWithin(thrown.error));
    if (engine.waits.misfit) await this.life.ended();
    if (!thrown) steps.patience.abort(null);
    await engine.close({ completing: !thrown });
    if (!thrown) return {};
    const sleep: Operation | undefined = await steps.repeat(thrown.error);
    return sleep ? { sleep } : { thrown, final: steps.isFinal(thrown.error) };
  }

  override giveUp(): void {
    this.#givenUp?.resolve({});
  }

  protected override abortOperations(): void {
    this.engine?.abort();
  }
}
