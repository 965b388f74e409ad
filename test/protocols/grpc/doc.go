// Package grpc tests the built gateway with stock gRPC clients, and the copy of the protocol for the JVM.
package grpc
