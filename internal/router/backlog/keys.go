package backlog

import (
	"strconv"

	"github.com/aether-gateway/gateway/internal/wire/address"
)

// AllEventsKey returns the key under which an engine that reads every event address keeps its
// position in a partition.
func AllEventsKey(partition int) string { return address.AllEvents + "/" + strconv.Itoa(partition) }

// RoutePrefix begins each [RouteKey].
const RoutePrefix = "route::"

// RouteKey returns the key under which a route keeps its position in a partition.
func RouteKey(partition int, route string) string {
	return RoutePrefix + strconv.Itoa(partition) + "::" + route
}

// ConsumedUpTo interprets a committed position in a generation of the log. It returns -1 if nothing
// is consumed. A reset of the index stores 0 for that.
func ConsumedUpTo(position uint64, known bool, generation int64) int64 {
	if !known || position == 0 && generation > 1 {
		return -1
	}
	return int64(position)
}
