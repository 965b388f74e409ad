/**
 * Lets senders take turns at the handlers. The stream is read on while they are busy, so a flood
 * piles up here and not at the gateway. A sender has one item in the inbox's queue; its others
 * are held back, and the next joins the end of the queue when that one leaves it.
 */
export class Turns<T> {
  /** By sender; the first of each is in the queue. */
  readonly #lines = new Map<string, T[]>();
  /** How many are held back. */
  held = 0;

  /** Whether it is held back. What is not fair is, too, behind its sender's others: it must not overtake. */
  hold(sender: string, item: T, fair: boolean): boolean {
    const line = this.#lines.get(sender);
    if (line) {
      line.push(item);
      this.held++;
    } else if (fair) {
      this.#lines.set(sender, [item]);
    }
    return line !== undefined;
  }

  /** What joins the queue now that the item has left it. */
  after(sender: string, item: T): T | undefined {
    const line = this.#lines.get(sender);
    if (!line || line[0] !== item) return undefined;
    line.shift();
    if (line.length === 0) this.#lines.delete(sender);
    else this.held--;
    return line[0];
  }

  /** Takes the oldest that is held and may be dropped out of the longest line that has one. */
  shed(droppable: (item: T) => boolean): T | undefined {
    const spare = (item: T, at: number) => at > 0 && droppable(item);
    let longest: T[] = [];
    for (const line of this.#lines.values()) if (line.length > longest.length && line.some(spare)) longest = line;
    if (longest.length === 0) return undefined;
    this.held--;
    return longest.splice(longest.findIndex(spare), 1)[0];
  }
}
