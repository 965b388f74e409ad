package rpc

import "encoding/binary"

// The notices of a [Bulk]. Each is a header, followed by a part if its type is typePart.

const (
	maxPart    = 48 << 10 // bytes
	maxParts   = (MaxBulkPayload + maxPart - 1) / maxPart
	headerSize = 8 + 1 + 4 + 4
)

type noticeType byte

const (
	typePart noticeType = iota
	// typePending from the caller polls for the response. From the callee it confirms that the
	// whole request has arrived.
	typePending
	// typeUnknown asks the caller to resend the request.
	typeUnknown
	// typeTooLarge replaces a response above [MaxBulkPayload].
	typeTooLarge
	typeEnd
)

type header struct {
	id          uint64 // of the request
	typ         noticeType
	part, parts uint32
}

func (h header) append(b []byte) []byte {
	b = binary.BigEndian.AppendUint64(b, h.id)
	b = append(b, byte(h.typ))
	b = binary.BigEndian.AppendUint32(b, h.part)
	return binary.BigEndian.AppendUint32(b, h.parts)
}

// parseHeader decodes a notice. part aliases b.
func parseHeader(b []byte) (h header, part []byte, ok bool) {
	if len(b) < headerSize {
		return h, nil, false
	}
	h = header{binary.BigEndian.Uint64(b), noticeType(b[8]), binary.BigEndian.Uint32(b[9:]), binary.BigEndian.Uint32(b[13:])}
	part = b[headerSize:]
	switch {
	case h.typ >= typeEnd:
		return h, nil, false
	case h.typ != typePart:
		return h, nil, true
	}
	// Only the last part may be short.
	last := h.part+1 == h.parts
	return h, part, h.parts > 0 && h.parts <= maxParts && h.part < h.parts && len(part) <= maxPart && (last || len(part) == maxPart)
}

// parts collects the parts of a request or response. The zero value is empty.
type parts struct {
	list  [][]byte
	have  int
	bytes int
}

// add stores a part, and reports whether it is new.
func (p *parts) add(h header, part []byte) bool {
	if p.list == nil {
		p.list = make([][]byte, h.parts)
	}
	if int(h.parts) != len(p.list) || p.list[h.part] != nil {
		return false
	}
	p.list[h.part] = append([]byte{}, part...)
	p.have++
	p.bytes += len(part)
	return true
}

// join returns the payload once all parts have arrived.
func (p *parts) join() ([]byte, bool) {
	if p.list == nil || p.have < len(p.list) {
		return nil, false
	}
	b := make([]byte, 0, p.bytes)
	for _, part := range p.list {
		b = append(b, part...)
	}
	return b, true
}
