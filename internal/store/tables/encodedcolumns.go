package tables

import (
	"database/sql"
	"strconv"
	"strings"

	"github.com/aether-gateway/gateway/internal/store"
)

// encodedColumn is a field of a task that is stored as a text. Released gateways, indexes and triggers read these texts,
// so their forms must never change.
type encodedColumn interface {
	sql.Scanner
	text() string
}

// The parts of those texts that queries look for. JSON escapes the quotes in a string, so no user's text contains a mark.
const (
	// triggerMark is in the spec of exactly those calls that have a [store.Spec.Trigger].
	triggerMark = `"trigger":{`
	// joinsMark is in the spec of exactly those calls that have [store.Trigger.Joins].
	joinsMark = `"joins":true`
	// heldMark is in a wait that has the key [store.HeldKey].
	heldMark = `"key":"` + store.HeldKey + `"`
	// heldPrefix begins the column missed of a call that has [store.Task.Holds].
	heldPrefix = "held:"
)

func scanText(column any) (string, error) {
	if text, isString := column.(string); isString {
		return text, nil
	}
	var text sql.NullString
	err := text.Scan(column)
	return text.String, err
}

// specColumn stores [store.Task.Spec].
type specColumn store.Spec

func (c *specColumn) text() string { return (*store.Spec)(c).Encode() }

// Scan implements [sql.Scanner].
func (c *specColumn) Scan(column any) error {
	text, err := scanText(column)
	*c = specColumn(store.DecodeSpec(text))
	return err
}

// waitColumn stores [store.Task.Wait].
type waitColumn store.Task

func (c *waitColumn) text() string { return c.Wait.Encode() }

// Scan implements [sql.Scanner].
func (c *waitColumn) Scan(column any) error {
	text, err := scanText(column)
	c.Wait = store.DecodeWait(text)
	return err
}

// missedColumn stores [store.Task.Missed], or else [store.Task.Holds] as heldPrefix, their count and their marks.
type missedColumn store.Task

func (c *missedColumn) text() string {
	if c.Holds == nil {
		return c.Missed
	}
	return strings.Join(append([]string{heldPrefix + strconv.Itoa(c.Holds.Count)}, c.Holds.Marks...), " ")
}

// Scan implements [sql.Scanner].
func (c *missedColumn) Scan(column any) error {
	text, err := scanText(column)
	c.Missed, c.Holds = text, nil
	if strings.HasPrefix(text, heldPrefix) {
		c.Missed, c.Holds = "", new(decodeHolds(text))
	}
	return err
}

// holdsColumn reads the column missed of a held call.
type holdsColumn store.Holds

// Scan implements [sql.Scanner].
func (c *holdsColumn) Scan(column any) error {
	text, err := scanText(column)
	*c = holdsColumn(decodeHolds(text))
	return err
}

func decodeHolds(text string) (holds store.Holds) {
	count, marks, hasMarks := strings.Cut(strings.TrimPrefix(text, heldPrefix), " ")
	holds.Count, _ = strconv.Atoi(count) // it only sets the length of a backoff
	if hasMarks {
		holds.Marks = strings.Fields(marks)
	}
	return holds
}
