package rabbitmq

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"strings"
)

// The keys of the stream protocol's commands in a login.
const (
	keyPeerProperties   = 0x11
	keySaslHandshake    = 0x12
	keySaslAuthenticate = 0x13
	keyTune             = 0x14
)

// maxLoginFrame bounds a frame that the broker sends during a login.
const maxLoginFrame = 64 << 10

var errLoginResponse = errors.New("unexpected response during the login")

// probeLogin begins a login without the client library, which hides why TLS fails and which frame
// size the broker allows. It returns that size, at most frameMax.
func (d *Driver) probeLogin(ctx context.Context, e endpoint) (frame int, err error) {
	ctx, cancel := context.WithTimeout(ctx, rpcTimeout)
	defer cancel()
	conn, err := new(net.Dialer).DialContext(ctx, "tcp", e.address())
	if err != nil {
		return 0, err
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
	var rw io.ReadWriter = conn
	if d.tls != nil {
		rw = tls.Client(conn, d.tlsFor(e))
	}
	credentials := "\x00" + e.user + "\x00" + e.password
	authenticate := append(binary.BigEndian.AppendUint32([]byte("\x00\x05PLAIN"), uint32(len(credentials))), credentials...)
	for i, request := range []struct {
		key  uint16
		body []byte
	}{{keyPeerProperties, make([]byte, 4)}, {keySaslHandshake, nil}, {keySaslAuthenticate, authenticate}} {
		out := binary.BigEndian.AppendUint32(nil, uint32(8+len(request.body)))
		out = binary.BigEndian.AppendUint16(out, request.key)
		out = binary.BigEndian.AppendUint16(out, 1)           // version
		out = binary.BigEndian.AppendUint32(out, uint32(i+1)) // correlation id
		if _, err := rw.Write(append(out, request.body...)); err != nil {
			return 0, err
		}
		if _, _, err := readFrame(rw); err != nil {
			return 0, err
		}
	}
	return readTune(rw) // after a failed login, the broker closes the connection instead
}

// readFrame returns the key of the next frame, and what follows its version.
func readFrame(r io.Reader) (key uint16, body []byte, err error) {
	var size uint32
	if err := binary.Read(r, binary.BigEndian, &size); err != nil {
		return 0, nil, err
	}
	if size < 4 || size > maxLoginFrame {
		return 0, nil, errLoginResponse
	}
	frame := make([]byte, size)
	if _, err := io.ReadFull(r, frame); err != nil {
		return 0, nil, err
	}
	return binary.BigEndian.Uint16(frame), frame[4:], nil
}

func readTune(r io.Reader) (frame int, err error) {
	key, body, err := readFrame(r)
	if err != nil {
		return 0, err
	}
	if key != keyTune || len(body) < 4 {
		return 0, errLoginResponse
	}
	if size := binary.BigEndian.Uint32(body); size > 0 && size < frameMax { // 0: no limit
		return int(size), nil
	}
	return frameMax, nil
}

// measureFrame reads the frame size of the first node that answers. Nodes of a cluster should agree.
func (d *Driver) measureFrame(ctx context.Context) (err error) {
	first := int(d.first.Load())
	for i := range d.endpoints {
		e := d.endpoints[(first+i)%len(d.endpoints)]
		var frame int
		if frame, err = d.probeLogin(ctx, e); err != nil {
			err = &Error{Op: "read the frame size", Host: e.address(), Kind: ErrUnreachable, Err: err}
			continue
		}
		if before := d.frame.Swap(int64(frame)); int(before) != frame && frame < frameMax {
			d.log.Warn(fmt.Sprintf("RabbitMQ's stream.frame_max is below %d; the payload limit follows it", frameMax), "frame_max", frame)
		}
		return nil
	}
	return err
}

// checkTLS returns an [ErrTLS] if the TLS handshake with any endpoint is rejected, and otherwise
// nil. The library reports such failures as an unreachable broker.
func (d *Driver) checkTLS(ctx context.Context) error {
	if d.tls == nil {
		return nil
	}
	for _, e := range d.endpoints {
		if _, err := d.probeLogin(ctx, e); isTLS(err) {
			return &Error{Op: "log in", Host: e.address(), Kind: ErrTLS, Err: err}
		}
	}
	return nil
}

// tlsFor returns the configuration for connections that begin at an endpoint. It names the host
// (SNI), by which hosted brokers route.
func (d *Driver) tlsFor(e endpoint) *tls.Config {
	config := d.tls.Clone()
	if config.ServerName == "" {
		config.ServerName = e.host
	}
	return config
}

// isTLS reports whether a handshake failed because of a protocol or certificate problem, as opposed
// to a lost connection.
func isTLS(err error) bool {
	var (
		record      tls.RecordHeaderError
		certificate *tls.CertificateVerificationError
		authority   x509.UnknownAuthorityError
		host        x509.HostnameError
		invalid     x509.CertificateInvalidError
		alert       *net.OpError
	)
	if errors.As(err, &alert) && alert.Op == "remote error" {
		return !strings.Contains(alert.Err.Error(), "internal error")
	}
	return errors.As(err, &record) || errors.As(err, &certificate) || errors.As(err, &authority) || errors.As(err, &host) || errors.As(err, &invalid)
}
