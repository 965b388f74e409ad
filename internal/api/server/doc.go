// Package server accepts gRPC and gRPC-Web calls, and passes them to package session or to the
// admin service.
//
// Every call first passes [Server.guard]. It authenticates operators, and wraps the stream in
// [metered], which charges large frames to the caller's memory budget as they arrive. A Connect
// call then becomes a [stream], which the session serves. Its Recv splits batches and decodes the
// frequent frames without reflection ([inbound], [hotDecoder]). Its Send methods take frames that
// are already encoded ([codec], [segmentCache]).
//
// [Web] translates gRPC-Web requests on the HTTP port for the same gRPC server. A browser receives
// on a Subscribe stream ([downlink]) and sends each frame in a separate call.
//
// The package does not authenticate participants or track sessions.
package server
