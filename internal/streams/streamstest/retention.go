package streamstest

import (
	"time"
)

// chunkOverhead is about what RabbitMQ adds to an entry.
const chunkOverhead = 120

// Retain applies a retention once, as a broker does: a partition that exceeds maxBytes loses a whole segment more.
// The newest entry always stays. 0 is no limit.
func (m *Memory) Retain(maxAge time.Duration, maxBytes, segmentBytes int) {
	for i := range m.partitions {
		if below := m.firstRetained(i, maxAge, maxBytes, segmentBytes); below > 0 {
			m.Trim(i, below)
		}
	}
}

// firstRetained returns 0 if all entries stay.
func (m *Memory) firstRetained(partition int, maxAge time.Duration, maxBytes, segmentBytes int) (offset uint64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	p, size := m.partitions[partition], 0
	for _, e := range p.entries {
		size += len(e.Data) + chunkOverhead
	}
	excess := 0
	if maxBytes > 0 && size > maxBytes {
		excess = size - maxBytes + segmentBytes
	}
	for i := 0; i < len(p.entries)-1 && (excess > 0 || maxAge > 0 && time.Since(p.stored[i]) > maxAge); i++ {
		excess -= len(p.entries[i].Data) + chunkOverhead
		offset = p.entries[i+1].Offset
	}
	return offset
}
