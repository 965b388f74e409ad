// Package load measures a running gateway through the public SDK, with pairs of a sending and a
// receiving agent.
//
// It measures one deployment and compares nothing. The baselines and targets are in bench/.
package load
