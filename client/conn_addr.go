package client

import (
	"errors"
	"fmt"
	"net"
	"strconv"
	"strings"

	"google.golang.org/grpc/resolver"
)

// checkAddr rejects an address that is malformed or has no port, for which gRPC would silently use
// 443. It leaves a gRPC resolver's target to that resolver. With own, it also accepts an unknown
// scheme, because the caller's dial options may register it.
func checkAddr(addr string, own bool) error {
	if addr == "" {
		return errors.New("Addr is empty: expected host:port, such as 127.0.0.1:50051")
	}
	if scheme, rest, ok := strings.Cut(addr, "://"); ok {
		if own || resolver.Get(scheme) != nil {
			return nil
		}
		return fmt.Errorf("Addr %q has the unsupported scheme %q: expected host:port, such as %s",
			addr, scheme+"://", example(strings.TrimRight(rest, "/")))
	}
	host, port, err := net.SplitHostPort(addr)
	if err != nil {
		if scheme, _, ok := strings.Cut(addr, ":"); ok && resolver.Get(scheme) != nil {
			return nil // "unix:path", "dns:host:port"
		}
		if strings.Contains(addr, "/") {
			return fmt.Errorf("Addr %q is not host:port, such as 127.0.0.1:50051", addr)
		}
		if strings.Count(addr, ":") > 1 {
			return fmt.Errorf("Addr %q is not host:port; put an IPv6 address in brackets, such as [::1]:50051", addr)
		}
		return fmt.Errorf("Addr %q has no port: expected host:port, such as %s", addr, example(addr))
	}
	if resolver.Get(host) != nil && !number(port) {
		return nil // "unix:socket"
	}
	switch {
	case host == "":
		return fmt.Errorf("Addr %q has no host: for this machine use %s", addr, example("127.0.0.1:"+port))
	case !number(port):
		return fmt.Errorf("Addr %q: its port is not a number in 1..65535", addr)
	}
	return nil
}

func number(port string) bool {
	n, err := strconv.ParseUint(port, 10, 16)
	return err == nil && n > 0
}

// example turns a bare host into host:port, for an error message.
func example(s string) string {
	if host, port, err := net.SplitHostPort(s); err == nil && host != "" && number(port) {
		return s
	}
	if s == "" || strings.ContainsAny(s, ":/") {
		return "127.0.0.1:50051"
	}
	return net.JoinHostPort(s, "50051")
}
