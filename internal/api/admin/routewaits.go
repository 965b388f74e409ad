package admin

import (
	"context"

	"google.golang.org/protobuf/proto"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
)

const (
	// kindRouteWaits asks for the routes that wait for room. The response is a TotalsResponse with only those.
	kindRouteWaits = "admin.routewaits"
	maxRouteWaits  = 100
)

// routeWaits asks all gateways, because only the one that forwards knows the waits.
func (s *Service) routeWaits(ctx context.Context) (waits []*adminv1.RouteWait) {
	if s.o.Forwarder == nil || !s.o.Forwarder.HasRoutes() {
		return nil
	}
	responses, _ := s.o.Peers.CallAll(ctx, kindRouteWaits, nil)
	for _, response := range responses {
		var totals adminv1.TotalsResponse
		if proto.Unmarshal(response.Payload, &totals) == nil {
			waits = append(waits, totals.GetRouteWaits()...)
		}
	}
	return waits
}

func (s *Service) serveRouteWaits(context.Context, []byte) []byte {
	if s.o.Forwarder == nil {
		return nil
	}
	var totals adminv1.TotalsResponse
	waits := s.o.Forwarder.RoomWaits()
	for _, w := range waits[:min(len(waits), maxRouteWaits)] {
		totals.RouteWaits = append(totals.RouteWaits, &adminv1.RouteWait{Route: w.Route, Workspace: w.Workspace, OldestMs: w.OldestMS})
	}
	response, _ := proto.Marshal(&totals) // the names are valid UTF-8
	return response
}
