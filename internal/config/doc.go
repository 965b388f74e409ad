// Package config merges a YAML file, the environment and flags, in rising precedence, into one
// validated [Config].
//
// One table, [Keys], lists every key with its type, default, range and meaning. Parsing, printing,
// validation and the documentation page all derive from it. The package opens no connection and
// starts nothing. It rejects unknown keys and values out of range, and reports all problems at
// once.
package config
