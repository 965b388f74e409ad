// Package gateway embeds the source of the Go SDK, which `gateway new` puts into a project because no
// module proxy has it. Programs import the package client instead.
package gateway

import "embed"

// SDKSource has the SDK, and the packages of this module that the rule "sdk" of .golangci.yml lets it import.
// A pattern cannot leave out their tests.
//
//go:embed go.mod LICENSE client gen internal/base internal/wire/address internal/wire/httpcall internal/wire/subject
var SDKSource embed.FS
