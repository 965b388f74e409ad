package testservices

import (
	"os"
	"path/filepath"
)

// DataDir returns the directory that holds the node's data.
func (b *Broker) DataDir() string { return b.path("mnesia") }

// Environ returns an environment in which rabbitmqctl is on the PATH and manages this node.
func (b *Broker) Environ() []string {
	return append(b.env(), "PATH="+filepath.Dir(b.script)+string(os.PathListSeparator)+os.Getenv("PATH"),
		"RABBITMQ_CTL_ERL_ARGS=-kernel inet_dist_use_interface {127,0,0,1}")
}
