/** What all tabs of this browser share. It outlives them, so it must have no secret. If the browser blocks it, each value is "". */
export const shared = {
  get(name: string): string {
    try {
      return localStorage.getItem(name) ?? "";
    } catch {
      return "";
    }
  },

  set(name: string, value: string): void {
    try {
      if (value === "") localStorage.removeItem(name);
      else localStorage.setItem(name, value);
    } catch {
      // Each tab is then on its own.
    }
  },
};
