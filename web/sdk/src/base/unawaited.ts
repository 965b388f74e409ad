/**
 * Runs an operation that a handler may start from a callback, without `await`. The promise still rejects for a caller that
 * awaits it, but is never an unhandled rejection, with which Node would end the process and all its other work.
 */
export function mayGoUnawaited(operation: () => Promise<void>): Promise<void> {
  const result: Promise<void> = new Promise((resolve): void => resolve(operation()));
  result.catch((): void => undefined);
  return result;
}
