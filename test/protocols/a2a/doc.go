// Package a2a tests the built gateway's A2A with other projects' software. The official clients for
// JavaScript and Python call a Python agent and an official A2A server that has joined, at two
// gateways; that needs the tag release. The manual's demonstration runs in every tier.
package a2a
