// The completion of a report, which is a number from 0 to 1.
import { invalid } from "../options.js";

/** How far a sum of fractions may leave the range. It also covers 32-bit floats. */
const roundingError: number = 1e-6;

let warned: boolean = false;

const clamp = (completion: number): number => Math.min(Math.max(completion, 0), 1);

/** Removes a rounding error. Throws for NaN, and for any other value outside the range. */
export function checkedCompletion(completion: number): number {
  if (!(completion >= -roundingError && completion <= 1 + roundingError)) throw invalid(`the completion is ${completion}; expected 0 to 1`);
  return clamp(completion);
}

/** Limits a handler's completion to the range, because a wrong estimate must not fail its work. It warns once of more than a rounding error, and throws for NaN. */
export function clampedCompletion(completion: number): number {
  if (!warned && (completion < -roundingError || completion > 1 + roundingError)) {
    warned = true;
    console.warn(`aether: a reported completion of ${completion} is outside 0 to 1, and is clamped`);
  }
  return checkedCompletion(clamp(completion));
}
