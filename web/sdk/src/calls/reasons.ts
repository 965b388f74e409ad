// The reasons of a failed call that a program can rely on.

/** The whole reason with which the adapters of all SDKs fail a call whose model has refused it. */
export const modelRefusal: string = "the model refused the request";

/** Returns the code of a reason. The gateway begins its own reasons with one, and an agent's text has none. */
export function codeOfReason(reason: string): string | undefined {
  return reason === modelRefusal ? "MODEL_REFUSED" : /^ERR_[A-Z_]+(?=:)/.exec(reason)?.[0];
}
