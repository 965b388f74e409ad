package tables

import (
	"encoding/binary"
	"errors"
	"math"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// A pack is a row of task_events that replaces consecutive pieces of one text. It has the columns of the last
// piece, apart from its kind and its data. The data is the number of pieces, then for each its end in the text and
// the milliseconds since its predecessor, and then the text. Each number has 16 bits, big-endian.
//
// A task's last event is never in a pack, so writers and the counts of usage need not know them.

const (
	kindPack store.TaskEventKind = "pack"
	// A pack has at most maxPieces pieces and maxPackText bytes of text.
	maxPieces           = 1024
	maxPackText         = 16 << 10
	packHead, packEntry = 2, 4
)

var errPack = errors.New("store: a row of packed output is damaged")

// packable returns the number of leading events that one pack can reproduce exactly.
func packable(events []store.TaskEvent) (n int) {
	for size := 0; n < min(len(events), maxPieces); n++ {
		e := &events[n]
		if size += len(e.Data); e.Kind != store.EventText || size > maxPackText || n > 0 && !continues(&events[n-1], e) {
			break
		}
	}
	return n
}

func continues(last, e *store.TaskEvent) bool {
	pause := e.At.Sub(last.At).Milliseconds()
	return e.Name == last.Name && e.MediaType == last.MediaType && e.Detail == last.Detail && e.Attempt == last.Attempt && e.Turn == last.Turn &&
		e.Counted == last.Counted && e.Seq == last.Seq+1 && e.Written == last.Written+1 && e.Bytes == last.Bytes+e.Size() && pause >= 0 && pause <= math.MaxUint16
}

// pack returns the data of a pack of packable events.
func pack(events []store.TaskEvent) []byte {
	data := binary.BigEndian.AppendUint16(nil, uint16(len(events)))
	var text []byte
	for i := range events {
		text = append(text, events[i].Data...)
		data = binary.BigEndian.AppendUint16(data, uint16(len(text)))
		data = binary.BigEndian.AppendUint16(data, uint16(events[i].At.Sub(events[max(i-1, 0)].At).Milliseconds()))
	}
	return append(data, text...)
}

// unpack returns the events of a pack.
func unpack(e store.TaskEvent) ([]store.TaskEvent, error) {
	data := e.Data
	number := func(at int) int { return int(binary.BigEndian.Uint16(data[at:])) }
	if len(data) < packHead || number(0) == 0 || len(data) < packHead+packEntry*number(0) {
		return nil, errPack
	}
	events := make([]store.TaskEvent, number(0))
	text := data[packHead+packEntry*len(events):]
	for i := len(events) - 1; i >= 0; i-- {
		entry, start := packHead+packEntry*i, 0
		if i > 0 {
			start = number(entry - packEntry)
		}
		if number(entry) != len(text) || start > len(text) {
			return nil, errPack
		}
		e.Kind, e.Data, text = store.EventText, text[start:len(text):len(text)], text[:start]
		events[i] = e
		e.Seq, e.Written, e.Bytes, e.At = e.Seq-1, e.Written-1, e.Bytes-e.Size(), e.At.Add(-time.Duration(number(entry+2))*time.Millisecond)
	}
	return events, nil
}

// eachEvent calls take with a copy of each event of a task's rows that follows a seq, until take returns false.
func eachEvent(rows []store.TaskEvent, after int64, take func(*store.TaskEvent) bool) error {
	for i := range rows {
		events, err := eventsOf(rows[i])
		if err != nil {
			return err
		}
		for k := range events {
			if e := &events[k]; e.Seq > after {
				if after = e.Seq; !take(e) {
					return nil
				}
			}
		}
	}
	return nil
}
