// The later calls that a handler arranges for the person whom it is answering.
import { create, fromBinary, toBinary } from "@bufbuild/protobuf";
import * as known from "../base/known.js";
import type { AgentSchedule } from "../gen/aether/v1/schedule_pb.js";
import { ScheduleListSchema, ScheduleOperation_OpType } from "../gen/aether/v1/schedule_pb.js";
import { digest } from "../journal/digests.js";
import type { StepRun } from "../journal/steprun.js";
import { invalid } from "../options.js";
import { refusalIn } from "./callsend.js";
import type { Run } from "./run.js";

/** The options of `call.schedule`. Set either `at` or `cron`. */
export interface ScheduleOptions {
  /** The time of a single call, within the next year. A text is in ISO 8601, and needs an offset or `timezone`. */
  at?: Date | string | undefined;
  /** The five fields of a crontab. The calls end when the person has made no call herself for 90 days. */
  cron?: string | undefined;
  /** An IANA zone, such as Europe/Berlin. `cron` requires it, and so does an `at` without an offset. */
  timezone?: string | undefined;
  /** Makes the schedule replace the one with the same name. By default it gets a new name. */
  name?: string | undefined;
}

/** A later call that an agent has arranged with `call.schedule`. */
export interface Schedule {
  name: string;
  text: string;
  /** The time of its next call. It is undefined only if a repeated step finds that its schedule has fired. */
  next: Date | undefined;
  /** "" for a single call. */
  cron: string;
  /** The zone of `cron`; "" means UTC. */
  timezone: string;
  /** The conversation of its calls. */
  contextId: string;
  /** The reason why it does not fire, or "". */
  paused: string;
}

interface Request {
  op: ScheduleOperation_OpType;
  name: string;
  text: string;
}

function numbered(uses: Map<string, number>, label: string): string {
  const count: number = (uses.get(label) ?? 0) + 1;
  uses.set(label, count);
  return `${label} ${count}`;
}

/** Checks only the types. The gateway checks the values, for all SDKs. */
function texts<T extends Record<string, unknown>>(fields: T): Record<keyof T, string> {
  for (const [field, value] of Object.entries(fields)) {
    if (typeof value !== "string") throw invalid(`${field} must be ${field === "at" ? "a valid Date, or a string such as 2030-01-31T09:00:00+01:00" : "a string"}`);
  }
  return fields as Record<keyof T, string>;
}

function scheduleOf({ name, text, nextMs, cron, timezone, contextId, paused }: AgentSchedule): Schedule {
  return { name, text, next: nextMs ? new Date(Number(nextMs)) : undefined, cron, timezone, contextId, paused };
}

/** The requests of one run of a handler. */
export class Schedules {
  readonly #uses = new Map<string, number>();

  constructor(private readonly run: Run) {}

  async put(text: string, options: ScheduleOptions = {}): Promise<Schedule> {
    known.check(options, { at: 0, cron: 0, timezone: 0, name: 0 });
    const { at, cron, timezone, name } = options;
    const moment: unknown = at instanceof Date && !Number.isNaN(at.getTime()) ? at.toISOString() : at;
    const fields = texts({ text, at: moment ?? "", cron: cron ?? "", timezone: timezone ?? "", name: name ?? "" });
    const [stored] = await this.#perform("schedule", { op: ScheduleOperation_OpType.PUT, ...fields });
    return stored as Schedule;
  }

  list(): Promise<Schedule[]> {
    return this.#perform("schedules", { op: ScheduleOperation_OpType.LIST, name: "", text: "" });
  }

  async delete(name: string): Promise<boolean> {
    return (await this.#perform("unschedule", { op: ScheduleOperation_OpType.DELETE, ...texts({ name, text: "" }) })).length > 0;
  }

  /** Stores the response as a step where it can, so that a replay undoes no later change. */
  async #perform(method: string, request: Request): Promise<Schedule[]> {
    const { run } = this;
    if (run.ambiguous) throw invalid(`the runtime cannot tell whether this call.${method} belongs to a running step; await the steps first`);
    const step: StepRun | undefined = run.step?.ended === false ? run.step : undefined;
    const data: Uint8Array = await (step || !run.steps ? this.#send(request, step) : this.#sendAsStep(method, request));
    return fromBinary(ScheduleListSchema, data).schedules.map(scheduleOf);
  }

  async #sendAsStep(method: string, request: Request): Promise<Uint8Array> {
    const name: string = numbered(this.#uses, `call.${method} ${digest(request.name, request.text)}`);
    try {
      return (await this.run.durable(method).steps.step({ name, attempts: 1 }, (step): Promise<Uint8Array> => this.#send(request, step as StepRun))) as Uint8Array;
    } catch (e) {
      throw refusalIn(e);
    }
  }

  /** The request's key is the same in each run that reaches this place. */
  async #send(request: Request, step: StepRun | undefined): Promise<Uint8Array> {
    const { run } = this;
    const place: string = step?.key ?? String(run.assignment.call?.input?.seq ?? 0);
    const key: string = request.op === ScheduleOperation_OpType.PUT ? `${place} ${numbered(step?.scheduled ?? this.#uses, request.name)}` : "";
    const options = step && { signal: step.signal };
    const { schedules } = await run.request({ case: "scheduleOp", value: { ...run.fence, ...request, key } }, "scheduleList", options);
    return toBinary(ScheduleListSchema, create(ScheduleListSchema, { schedules }));
  }
}
