/** The wire extensions that the SDK declares; aether.v1.ExtensionDeclaration describes them. */
export type Extension = "urn:aether:jobs" | "urn:aether:flow" | "urn:aether:tasks" | "urn:aether:calls" | "urn:aether:apps" | "urn:aether:files" | "urn:aether:live" | "urn:aether:journal" | "urn:aether:deploys" | "urn:aether:reports" | "urn:aether:viewers" | "urn:aether:drain" | "urn:aether:delays" | "urn:aether:watchers" | "urn:aether:outages" | "urn:aether:recovery" | "urn:aether:schedules";

export const jobsExtension: Extension = "urn:aether:jobs";
export const flowExtension: Extension = "urn:aether:flow";
export const tasksExtension: Extension = "urn:aether:tasks";
export const callsExtension: Extension = "urn:aether:calls";
export const appsExtension: Extension = "urn:aether:apps";
/** Declared only with the option `recover`. */
export const recoveryExtension: Extension = "urn:aether:recovery";
export const filesExtension: Extension = "urn:aether:files";
export const liveExtension: Extension = "urn:aether:live";
export const journalExtension: Extension = "urn:aether:journal";
export const deploysExtension: Extension = "urn:aether:deploys";
export const reportsExtension: Extension = "urn:aether:reports";
export const viewersExtension: Extension = "urn:aether:viewers";
export const drainExtension: Extension = "urn:aether:drain";
export const delaysExtension: Extension = "urn:aether:delays";
export const watchersExtension: Extension = "urn:aether:watchers";
export const outagesExtension: Extension = "urn:aether:outages";
export const schedulesExtension: Extension = "urn:aether:schedules";

export const extensions: readonly Extension[] = [jobsExtension, flowExtension, tasksExtension, callsExtension, appsExtension, filesExtension, liveExtension, journalExtension, deploysExtension, reportsExtension, viewersExtension, outagesExtension, drainExtension, delaysExtension, watchersExtension, schedulesExtension];
