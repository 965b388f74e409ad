// Writes the creations of tasks in the order of their calls.

/** Leaves a quarter of the 4 MiB that the gateway queues to the session's other requests. `Calls` bounds the number. */
const maxBytes: number = 3 << 20;

/** A creation from its call until its outcome. */
export interface Place {
  readonly key: string;
  readonly bytes: number;
  /** Is set while the caller waits for its turn. */
  turn: (() => void) | undefined;
  /** It has its turn, and that try has not failed. */
  admitted: boolean;
  /** The key of the previous creation at its turn, or "". */
  follows: string;
}

/** Admits only as many creations as the gateway queues. One that waits for a retry holds the later ones back. */
export class CreationWindow {
  readonly #places: Set<Place> = new Set(); // oldest first

  enter(key: string, bytes: number): Place {
    const place: Place = { key, bytes, turn: undefined, admitted: false, follows: "" };
    this.#places.add(place);
    return place;
  }

  /** Resolves when the next try may be written. It never does once the creation has left. */
  turn(place: Place): Promise<void> {
    return new Promise((resolve: () => void): void => {
      place.admitted = false;
      place.turn = resolve;
      this.#admit(place);
    });
  }

  leave(place: Place): void {
    this.#places.delete(place);
    this.#admit();
  }

  /** `asking` does not await its turn yet. The later creations get theirs in a microtask, or they would resume before it. */
  #admit(asking?: Place): void {
    let bytes: number = 0;
    let follows: string = "";
    for (const place of this.#places) {
      if (!place.admitted) {
        if (!place.turn || (bytes > 0 && bytes + place.bytes > maxBytes)) return;
        place.turn();
        Object.assign(place, { turn: undefined, admitted: true, follows });
      }
      if (place === asking) {
        queueMicrotask((): void => this.#admit());
        return;
      }
      bytes += place.bytes;
      follows = place.key;
    }
  }
}
