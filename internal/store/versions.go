package store

// VersionDeadLetters is the migration that creates the table of dead letters. It is the first that release 1.0.0
// lacks, so a feature that must not run beside that release passes it to [Store.RequireFinal].
const VersionDeadLetters = 68
