package compat

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/descriptorpb"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// startWithOpsPort starts `dev` and returns the addresses of its HTTP ports by name.
func startWithOpsPort(t *testing.T, v version) (*gateway, map[string]string) {
	t.Helper()
	ops := fmt.Sprintf("127.0.0.1:%d", testservices.FreePort(t))
	g := startDev(t, try(v.gateway()).or(t), t.TempDir(), "AETHER_OPS_ADDR="+ops)
	return g, map[string]string{"http": g.http, "ops": ops}
}

func request(t *testing.T, method, url string, header http.Header, body []byte) *http.Response {
	t.Helper()
	r := try(http.NewRequestWithContext(t.Context(), method, "http://"+url, bytes.NewReader(body))).or(t)
	r.Header, r.Close = header, true
	response := try((&http.Client{Timeout: timeout}).Do(r)).or(t)
	t.Cleanup(func() { response.Body.Close() })
	return response
}

var (
	metricType   = regexp.MustCompile(`(?m)^# TYPE (aether_\w+ \w+)$`)
	metricSeries = regexp.MustCompile(`(?m)^aether_\w+\{.*\}`)
)

// metrics returns "NAME TYPE" and each series that has a label.
func metrics(t *testing.T, v version, _ []string) (names []string) {
	_, ports := startWithOpsPort(t, v)
	text := string(try(io.ReadAll(request(t, "GET", ports["ops"]+"/metrics", http.Header{}, nil).Body)).or(t))
	for _, m := range metricType.FindAllStringSubmatch(text, -1) {
		names = append(names, m[1])
	}
	for _, series := range metricSeries.FindAllString(text, -1) {
		if !strings.HasPrefix(series, "aether_build_info") { // Its label is the version.
			names = append(names, series)
		}
	}
	return names
}

// releasedRoutes lists the plain routes and the gRPC-Web methods of the release.
func releasedRoutes(t *testing.T) []string {
	t.Helper()
	names := []string{
		"http GET /", "http GET /healthz", "http GET /readyz", "http GET /metrics", "http POST /console/exchange",
		"ops GET /healthz", "ops GET /readyz", "ops GET /metrics",
		"ops GET /debug/goroutines", "ops GET /debug/cpu?seconds=1", "ops GET /debug/heap",
	}
	var set descriptorpb.FileDescriptorSet
	check(t, proto.Unmarshal(try(os.ReadFile(filepath.Join(try(releaseTree()).or(t), "proto/baseline.binpb"))).or(t), &set))
	for _, file := range set.GetFile() {
		for _, service := range file.GetService() {
			for _, method := range service.GetMethod() {
				if !method.GetClientStreaming() {
					names = append(names, fmt.Sprintf("http RPC /%s.%s/%s", file.GetPackage(), service.GetName(), method.GetName()))
				}
			}
		}
	}
	return names
}

// routes returns those "PORT METHOD PATH" that the gateway serves. The method RPC
// stands for gRPC-Web.
func routes(t *testing.T, v version, wanted []string) (names []string) {
	if wanted == nil {
		wanted = releasedRoutes(t)
	}
	g, ports := startWithOpsPort(t, v)
	for _, name := range wanted {
		words := strings.Fields(name)
		method, url := words[1], ports[words[0]]+words[2]
		var served bool
		if method == "RPC" {
			served = g.implements(t, url)
		} else {
			status := request(t, method, url, http.Header{}, nil).StatusCode
			served = status != http.StatusNotFound && status != http.StatusMethodNotAllowed
		}
		if served {
			names = append(names, name)
		}
	}
	return names
}

var unimplemented = regexp.MustCompile(`(?i)grpc-status: ?12\r`)

// implements calls a gRPC-Web method with an empty request. Any answer but
// UNIMPLEMENTED counts.
func (g *gateway) implements(t *testing.T, url string) bool {
	t.Helper()
	header := http.Header{"Content-Type": {"application/grpc-web+proto"}, "Authorization": {"Bearer " + g.token(t, claims{"kind": "operator"})}}
	response := request(t, "POST", url, header, make([]byte, 5))
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return false
	}
	if status := response.Header.Get("Grpc-Status"); status != "" {
		return status != "12"
	}
	// The first frame is a message or the trailers.
	var head [5]byte
	try(io.ReadFull(response.Body, head[:])).or(t)
	frame := make([]byte, binary.BigEndian.Uint32(head[1:]))
	try(io.ReadFull(response.Body, frame)).or(t)
	return head[0] == 0 || !unimplemented.Match(frame)
}
