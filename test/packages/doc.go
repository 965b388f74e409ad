// Package packages installs the gateway, the wheels and the Go SDK outside the checkout, in the
// ways that the docs describe, and runs a call with each. It also runs the projects of `gateway new`.
// Only a run at full size needs the registries, for the dependencies of those projects.
//
// `make check` runs road_test.go, which follows the pages of the guide by the rules in reader_test.go. So a new command or
// listing of the guide needs no test of its own.
//
// `make release-check PART=packages` adds these tests:
//   - dist_test.go installs the files of `make dist`, and runs each template.
//   - week_test.go takes the template app through deploys, outages and a full quota, in Chromium behind HAProxy.
//     Each fault there belongs to a day in test/browser/scenarios/week.mjs.
//   - reminder_test.go shows a reminder in the page of the default template, and in that of the manual.
//
// growth_test.go has the gauges with which `make release-check PART=year` finds what grows while the template app gains customers.
package packages
