package rpc

import "encoding/binary"

// The notices of [Peers]. A request is its id, the length of its kind in one byte, the kind and the
// payload. A response is the id, a status and the payload.

const idBytes = 8

func encodeRequest(id uint64, kind string, request []byte) []byte {
	b := make([]byte, 0, idBytes+1+len(kind)+len(request))
	b = binary.BigEndian.AppendUint64(b, id)
	b = append(b, byte(len(kind)))
	return append(append(b, kind...), request...)
}

func decodeRequest(b []byte) (id uint64, kind string, request []byte, ok bool) {
	if len(b) < idBytes+1 {
		return 0, "", nil, false
	}
	id = binary.BigEndian.Uint64(b)
	n, rest := int(b[idBytes]), b[idBytes+1:]
	if len(rest) < n {
		return 0, "", nil, false
	}
	return id, string(rest[:n]), rest[n:], true
}

// status is the result of a request.
type status byte

const (
	statusOK status = iota
	statusUnsupported
	statusTooLarge
	statusEnd
)

func (s status) err() error {
	switch s {
	case statusOK:
		return nil
	case statusTooLarge:
		return ErrTooLarge
	}
	return ErrUnsupported
}

func encodeResponse(id uint64, s status, payload []byte) []byte {
	b := make([]byte, 0, idBytes+1+len(payload))
	b = binary.BigEndian.AppendUint64(b, id)
	return append(append(b, byte(s)), payload...)
}

func decodeResponse(b []byte) (id uint64, s status, payload []byte, ok bool) {
	if len(b) < idBytes+1 || b[idBytes] >= byte(statusEnd) {
		return 0, 0, nil, false
	}
	return binary.BigEndian.Uint64(b), status(b[idBytes]), b[idBytes+1:], true
}
