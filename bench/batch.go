package main

import "google.golang.org/protobuf/encoding/protowire"

// Bounds of a batch.
const (
	batchFrames = 64
	batchBytes  = 32 << 10
)

// put adds a frame to the current batch.
func (p *peer) put(b []byte) {
	p.pack = protowire.AppendTag(p.pack, fieldBatch, protowire.BytesType)
	p.pack = protowire.AppendBytes(p.pack, b)
}

// ship sends the batch.
func (p *peer) ship() error {
	if len(p.pack) == 0 {
		return nil
	}
	f := frame{p.pack}
	p.pack = p.pack[:0]
	return p.st.SendMsg(&f)
}
