package tracing

import (
	"cmp"
	"errors"
	"fmt"
	"net/url"
	"strings"
)

// Destination is a collector of spans. The zero value is none.
type Destination struct {
	// Endpoint is http://HOST:PORT or https://HOST:PORT; for HTTP, with the whole path.
	Endpoint string
	// HTTP selects OTLP over HTTP in place of gRPC.
	HTTP bool
}

// FromEnvironment returns the collector that the standard OTEL_ variables name. Without a protocol
// variable it chooses HTTP for port 4318 and for an endpoint with a path, and gRPC otherwise.
func FromEnvironment(getenv func(string) string) (Destination, error) {
	const prefix = "OTEL_EXPORTER_OTLP_"
	setting := func(name string) string { return cmp.Or(getenv(prefix+"TRACES_"+name), getenv(prefix+name)) }
	endpoint := setting("ENDPOINT")
	if endpoint == "" || strings.EqualFold(getenv("OTEL_SDK_DISABLED"), "true") || getenv("OTEL_TRACES_EXPORTER") == "none" {
		return Destination{}, nil
	}
	switch {
	case strings.Contains(endpoint, "://"):
	case strings.EqualFold(setting("INSECURE"), "true"):
		endpoint = "http://" + endpoint
	default:
		endpoint = "https://" + endpoint
	}
	u, err := url.Parse(endpoint)
	if err != nil || u.Host == "" || u.Scheme != "http" && u.Scheme != "https" {
		return Destination{}, errors.New(prefix + "ENDPOINT must be http://HOST:PORT or https://HOST:PORT")
	}
	var d Destination
	switch protocol := setting("PROTOCOL"); protocol {
	case "":
		d.HTTP = suggestsHTTP(u)
	case "http/protobuf":
		d.HTTP = true
	case "grpc":
	default:
		return Destination{}, fmt.Errorf("%sPROTOCOL is %q; expected grpc or http/protobuf", prefix, protocol)
	}
	if d.HTTP && getenv(prefix+"TRACES_ENDPOINT") == "" {
		u = u.JoinPath("v1/traces")
	}
	d.Endpoint = u.String()
	return d, nil
}

// FromURL returns the collector at a URL. It chooses HTTP for port 4318 and for a URL with a path, and then adds
// /v1/traces unless the path ends with that.
func FromURL(endpoint string) (Destination, error) {
	u, err := url.Parse(endpoint)
	if err != nil {
		return Destination{}, errors.New("the endpoint must be http://HOST:PORT or https://HOST:PORT")
	}
	if !suggestsHTTP(u) {
		return Destination{Endpoint: endpoint}, nil
	}
	u.Path = strings.TrimSuffix(strings.TrimRight(u.Path, "/"), "/v1/traces") + "/v1/traces"
	return Destination{Endpoint: u.String(), HTTP: true}, nil
}

func suggestsHTTP(u *url.URL) bool { return u.Port() == "4318" || strings.Trim(u.Path, "/") != "" }
