/** The version of this package. */
export const version = "0.4.0-dev";
