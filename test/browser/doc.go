// Package browser tests the console and the browser SDK in a real Chromium, against gateways that
// are killed, restarted and cut off.
//
// The scenarios in scenarios/ are JavaScript and run under `node --test`. They call the Go test's
// control server to mint tokens, start agents and break the network. harness/control.mjs lists all
// operations.
//
// Below full size, TestScenarios runs those of scenarios/core.mjs. BROWSER_ONLY=regexp selects among all
// of them by name. A failure reports the page's console output, its requests and a screenshot.
package browser
