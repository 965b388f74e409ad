package config

import "net"

const loopback = "127.0.0.1"

// applyListenHost moves the listen addresses that are not set to listen_host. An image sets that key
// and not the addresses, because its variables would override the addresses in a mounted file.
func (c *Config) applyListenHost() {
	for key, addr := range map[string]*string{"grpc_addr": &c.GRPCAddr, "http_addr": &c.HTTPAddr, "ops_addr": &c.OpsAddr} {
		if _, port, err := net.SplitHostPort(*addr); err == nil && !c.IsSet(key) && c.ListenHost != "" {
			*addr = net.JoinHostPort(c.ListenHost, port)
		}
	}
}
