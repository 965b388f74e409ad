//go:build integration

package jobs

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"

	"google.golang.org/grpc"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// tappedStream lets a test see and add frames beneath the SDK.
type tappedStream struct {
	grpc.ClientStream
	sent     func(grpc.ClientStream, *aetherv1.UpstreamMessage) error
	received func(*aetherv1.DownstreamMessage)
}

// dialOptions apply the tap to every stream of a client.
func (s tappedStream) dialOptions() []grpc.DialOption {
	return []grpc.DialOption{grpc.WithStreamInterceptor(
		func(ctx context.Context, desc *grpc.StreamDesc, cc *grpc.ClientConn, method string, open grpc.Streamer, opts ...grpc.CallOption) (grpc.ClientStream, error) {
			stream, err := open(ctx, desc, cc, method, opts...)
			return tappedStream{stream, s.sent, s.received}, err
		})}
}

func (s tappedStream) SendMsg(m any) error {
	if err := s.ClientStream.SendMsg(m); err != nil || s.sent == nil {
		return err
	}
	frame := m.(*aetherv1.UpstreamMessage)
	for _, one := range append([]*aetherv1.UpstreamMessage{frame}, frame.GetBatch()...) {
		if err := s.sent(s.ClientStream, one); err != nil {
			return err
		}
	}
	return nil
}

func (s tappedStream) RecvMsg(m any) error {
	if err := s.ClientStream.RecvMsg(m); err != nil || s.received == nil {
		return err
	}
	frame := m.(*aetherv1.DownstreamMessage)
	for _, one := range append([]*aetherv1.DownstreamMessage{frame}, frame.GetBatch()...) {
		s.received(one)
	}
	return nil
}

func TestRepeatedCumulativeAckHasNoEffect(t *testing.T) {
	forConsumers(t, func(t *testing.T, d *deployment, id client.Identity, address string) {
		var log jobLog
		var repeated, rejected atomic.Int32
		worker := d.connect(client.Options{Identity: id, Handler: log.handler("worker", nil), DialOptions: tappedStream{
			sent: func(s grpc.ClientStream, f *aetherv1.UpstreamMessage) error {
				upTo := f.GetAck().GetUpTo()
				if upTo == 0 {
					return nil
				}
				defer repeated.Add(1)
				for _, again := range []uint64{upTo, 1} {
					if err := s.SendMsg(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Ack{Ack: &aetherv1.DeliveryAck{UpTo: again}}}); err != nil {
						return err
					}
				}
				return nil
			},
			received: func(f *aetherv1.DownstreamMessage) {
				if f.GetError() != nil {
					rejected.Add(1)
				}
			},
		}.dialOptions()})
		producer := d.producer()
		for i, job := range jobNames("job", 3) {
			producer.submit(t, address, job)
			waits.Await(t, "a repeated ack", func() bool { return int(repeated.Load()) > i })
		}
		worker.submit(t, producer.Address(), "barrier") // its receipt follows any error about the acks
		if rejected.Load() > 0 || len(log.all()) != 3 {
			t.Errorf("%d errors, %d runs of 3 jobs", rejected.Load(), len(log.all()))
		}
	})
}

func TestRepeatsAfterSIGTERMAreFlagged(t *testing.T) {
	onOwnDev(t, func(t *testing.T, d *deployment) {
		var mu sync.Mutex
		seen, sent := map[string]bool{}, 0
		counts := func() (int, int) {
			mu.Lock()
			defer mu.Unlock()
			return len(seen), sent
		}
		// The tap sees the repeats that the SDK would hide.
		tap := tappedStream{received: func(f *aetherv1.DownstreamMessage) {
			mu.Lock()
			defer mu.Unlock()
			if m := f.GetMsg(); m != nil {
				if seen[string(m.GetPayload())] && !m.GetRedelivered() {
					t.Errorf("%s was repeated without the flag", m.GetPayload())
				}
				seen[string(m.GetPayload())] = true
			}
		}}
		traffic, stop := context.WithCancel(t.Context())
		var senders sync.WaitGroup
		defer senders.Wait()
		defer stop()
		for i, kind := range []consumer{poolWorker, soleAgent, uniqueTask} {
			id, address := kind(d)
			d.connect(client.Options{Identity: id, DialOptions: tap.dialOptions(), Handler: func(context.Context, *client.Message) error { return nil }})
			producer := d.connect(client.Options{Identity: d.agent(fmt.Sprint("producer", i))})
			senders.Go(func() {
				for n := 0; traffic.Err() == nil; n++ {
					receipt, err := producer.Send(bounded(t), address, fmt.Append(nil, address, "#", n))
					if receipt.NoConsumers {
						t.Errorf("message %d to %s found no consumers", n, address)
					}
					if err == nil {
						mu.Lock()
						sent++
						mu.Unlock()
					}
				}
			})
		}
		flow := func() {
			before, _ := counts()
			waits.Await(t, "traffic", func() bool { n, _ := counts(); return n > before+100 })
		}
		for range sized(1, 5) {
			flow()
			d.restart(syscall.SIGTERM)
		}
		flow()
		stop()
		senders.Wait()
		waits.Await(t, "every stored message", func() bool { n, stored := counts(); return n >= stored })
	})
}
