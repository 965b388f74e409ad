// Refuses a version of the AI SDK that the adapter does not support.
import type { wrapLanguageModel } from "ai";
import { invalid } from "../options.js";

type Wrapping = Parameters<typeof wrapLanguageModel>[0];

const olderReleases: Record<string, string> = { v1: "ai 4 or older", v2: "ai 5", v3: "ai 6" };

/** The package exports no version, and a bundle lacks its package.json. Each major release has its own specification of models. */
export function requireSupportedVersion(wrap?: (options: Wrapping) => { specificationVersion: string }): void {
  const model = { specificationVersion: "v4" } as Wrapping["model"];
  const specificationVersion: string = wrap?.({ model, middleware: {} }).specificationVersion ?? "v1";
  if (specificationVersion === "v4") return;
  const release: string = olderReleases[specificationVersion] ?? `the release of ai whose models have the specification ${specificationVersion}`;
  throw invalid(`serveAgent does not support ${release}; install ai@7`);
}
