// The types of the built SDK, for `make lint-ts`. A new project gets neither this file nor tsconfig.json.
export * from "@aether-gateway/sdk";
