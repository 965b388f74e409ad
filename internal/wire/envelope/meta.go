package envelope

import "google.golang.org/protobuf/encoding/protowire"

// Meta returns one metadata value, which aliases the envelope's bytes. It scans the whole
// envelope, so it is not for hot paths.
func (v *View) Meta(key string) (value []byte, ok bool) {
	if !v.hasMetadata {
		return nil, false
	}
	eachBytesField(v.raw, func(field protowire.Number, entry []byte) {
		if field != fieldMetadata {
			return
		}
		var k, val []byte
		eachBytesField(entry, func(part protowire.Number, b []byte) {
			switch part {
			case 1:
				k = b
			case 2:
				val = b
			}
		})
		if string(k) == key {
			value, ok = val, true
		}
	})
	return value, ok
}

// Metadata returns a copy of the metadata, or nil if there is none.
func (v *View) Metadata() map[string]string {
	if !v.hasMetadata {
		return nil
	}
	m := map[string]string{}
	eachBytesField(v.raw, func(field protowire.Number, entry []byte) {
		if field != fieldMetadata {
			return
		}
		var k, val string
		eachBytesField(entry, func(part protowire.Number, b []byte) {
			switch part {
			case 1:
				k = string(b)
			case 2:
				val = string(b)
			}
		})
		m[k] = val
	})
	return m
}

// eachBytesField calls f for every length-delimited field of b. It stops at malformed input.
func eachBytesField(b []byte, f func(protowire.Number, []byte)) {
	for len(b) > 0 {
		num, typ, n := protowire.ConsumeTag(b)
		if n < 0 {
			return
		}
		b = b[n:]
		m := protowire.ConsumeFieldValue(num, typ, b)
		if m < 0 {
			return
		}
		if typ == protowire.BytesType {
			val, _ := protowire.ConsumeBytes(b)
			f(num, val)
		}
		b = b[m:]
	}
}
