/** The URL of the gateway, without a final slash. The script is in its directory `assets`, also under a public URL with a path. */
export const baseUrl: string = new URL("..", import.meta.url).href.slice(0, -1);
