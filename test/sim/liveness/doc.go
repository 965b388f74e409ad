// Package liveness tests calls whose workers, gateways or backends hang. Each test runs a whole
// deployment with the default settings in virtual time, behind a proxy that answers pings.
package liveness
