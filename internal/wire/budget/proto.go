package budget

import (
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/reflect/protoreflect"
)

// The memory of a decoded protobuf message, in bytes. The costs of list elements include the spare
// capacity of the list.
const (
	messageCost = 64
	fieldCost   = 16 // for each field of the message's type
	entryCost   = 128
	stringCost  = 40
	numberCost  = 12
)

const (
	// maxNesting is deeper than any valid request.
	maxNesting = 32
	// tooDeep is the overhead of a deeper message, and exceeds every limit.
	tooDeep = 1 << 32
)

// Proto returns the memory of a decoded message, in bytes, without the contents of its strings. It
// measures a malformed message up to its fault.
func Proto(d protoreflect.MessageDescriptor, encoded []byte) int64 { return measure(d, encoded, 0) }

func measure(d protoreflect.MessageDescriptor, b []byte, depth int) int64 {
	if depth > maxNesting {
		return tooDeep
	}
	fields := d.Fields()
	overhead := int64(messageCost + fieldCost*fields.Len())
	for len(b) > 0 {
		number, kind, tag := protowire.ConsumeTag(b)
		if tag < 0 {
			break
		}
		size := protowire.ConsumeFieldValue(number, kind, b[tag:])
		if size < 0 {
			break
		}
		var value []byte
		if kind == protowire.BytesType {
			value, _ = protowire.ConsumeBytes(b[tag:])
		}
		b = b[tag+size:]
		switch f := fields.ByNumber(number); {
		case f == nil:
		case f.IsMap():
			if overhead += entryCost; f.MapValue().Message() != nil {
				overhead += measure(f.Message(), value, depth+1)
			}
		case f.Message() != nil:
			overhead += measure(f.Message(), value, depth+1)
		case !f.IsList():
		case f.Kind() == protoreflect.StringKind || f.Kind() == protoreflect.BytesKind:
			overhead += stringCost
		default:
			overhead += numberCost * max(packed(value), 1)
		}
	}
	return overhead
}

// packed counts the varints of a packed list.
func packed(b []byte) (n int64) {
	for _, c := range b {
		if c < 0x80 {
			n++
		}
	}
	return n
}
