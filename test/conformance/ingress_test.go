//go:build integration

package conformance

import (
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
)

// ingress is a proxy that answers in place of the gateway.
type ingress struct {
	status            int
	contentType, body string
	grpcStatus        string // makes it a well-formed gRPC error, as Envoy sends
	tls               bool
}

var ingresses = []ingress{
	{status: http.StatusNotFound, contentType: "text/plain", body: "404 page not found"},
	{status: http.StatusBadRequest, contentType: "text/html", body: "<html>"},
	{status: http.StatusUnauthorized},
	{status: http.StatusForbidden, contentType: "application/json", body: "{}"},
	{status: http.StatusBadGateway, contentType: "application/grpc"},
	{status: http.StatusOK, contentType: "text/html", body: "<html>We will be back soon.</html>"},
	{status: http.StatusOK, grpcStatus: "7"},
	{status: http.StatusOK, grpcStatus: "12"},
	{status: http.StatusOK, grpcStatus: "16"},
	{status: http.StatusNotFound, tls: true},
}

// start returns the address, and the number of connections so far.
func (in ingress) start(w *world) (string, *atomic.Int32) {
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(rw http.ResponseWriter, r *http.Request) {
		rw.Header().Set("Content-Type", in.contentType)
		if in.grpcStatus != "" {
			rw.Header().Set("Content-Type", r.Header.Get("Content-Type"))
			rw.Header().Set("Grpc-Status", in.grpcStatus)
		}
		rw.WriteHeader(in.status)
		_, _ = io.WriteString(rw, in.body) // the client may have left
	}))
	connections := &countingListener{Listener: server.Listener}
	server.Listener, server.Config.ErrorLog, server.Config.Protocols = connections, log.New(io.Discard, "", 0), new(http.Protocols)
	server.Config.Protocols.SetHTTP1(true)
	server.Config.Protocols.SetUnencryptedHTTP2(true)
	if in.tls {
		server.StartTLS()
	} else {
		server.Start()
	}
	w.Cleanup(server.Close)
	return connections.Addr().String(), &connections.accepted
}

type countingListener struct {
	net.Listener
	accepted atomic.Int32
}

func (l *countingListener) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	l.accepted.Add(1)
	return conn, err
}

// After a cut, each client tries its second address first, which is an ingress.
func proxyErrors(w *world) {
	for i, in := range ingresses {
		options := w.agent(fmt.Sprint("a", i))
		p := w.newPeer(w.driver, i%2, &options)
		address, connections := in.start(w)
		if len(options.URLs) > 0 {
			options.URLs[1] = "http://" + address
		} else {
			options.Addrs[1] = address
		}
		p.connected(p.wait(p.submit("connect", options)))
		w.Logf("%s meets %+v", p.address, in)
		p.proxies[i%2].Cut()
		p.next("resumed")
		if connections.Load() == 0 {
			w.Errorf("the client did not try %+v", in)
		}
	}
}

func rejectedReconnect(w *world) {
	p := w.connect(w.agent("a"))
	p.offline()
	w.deployment.operate(w.T, "token", "revoke", "--identity", p.address)
	for _, proxy := range p.proxies {
		proxy.Refuse(false)
	}
	// The other gateway may accept the token until it learns of the revocation, and then ends the session.
	waits.Await(w.T, "the client to end", func() bool {
		code := p.wait(p.submit("get", Frame{Key: "k"})).Code
		return code == "ERR_UNAUTHENTICATED" || code == "CLIENT_DISCONNECTED"
	})
}
