package rabbitmq

import (
	"reflect"
	"sync"

	"github.com/rabbitmq/rabbitmq-stream-go-client/pkg/stream"
)

// dropDataConnections closes the environment's connections for producers and consumers. It
// must follow a failed NewProducer or NewConsumer, on the same goroutine.
//
// After a login that timed out, the library keeps the connection, and Environment.Close leaves
// it open. The library exports no way to reach such a connection, so this reads its fields.
// TestLoginThatTimesOutIsDisconnected fails if they change.
func (e *environment) dropDataConnections() {
	env := reflect.ValueOf(e.Environment).Elem()
	for _, kind := range []string{"producers", "consumers"} {
		byNode := env.FieldByName(kind).Elem().FieldByName(kind + "Coordinator")
		for node := byNode.MapRange(); node.Next(); {
			clients := (*sync.Map)(node.Value().Elem().FieldByName("clientsPerContext").Addr().UnsafePointer())
			for id, client := range clients.Range {
				clients.Delete(id)
				client.(*stream.Client).Close()
			}
		}
	}
}
