package forward

import (
	"regexp"
	"strings"
	"sync/atomic"
)

// floatKey matches a key with a part such as "77.0", which is how some encoders write a whole number.
var floatKey = regexp.MustCompile(`(^|,)-?[0-9]+(\.0+|(\.[0-9]+)?[eE]\+[0-9]+|\.[0-9]+[eE][0-9]+)(,|$)`)

// warnOfFloatKey warns once. The key stays as it is written, because stored conversations have it as their id.
func (t *Trigger) warnOfFloatKey(key string, messageID []byte) {
	if strings.ContainsAny(key, ".+") && floatKey.MatchString(key) && !t.warnedOfFloatKey.Swap(true) {
		t.o.Logger.Warn("an event's key is written as a floating-point number; 77.0 and 77 are different keys, so all senders must write it alike",
			"message_id", string(messageID))
	}
}

// nearMissWarning returns a function for the events that the trigger skips, or nil if it needs none. The function
// warns of an event that the filter would match if a "*" could span dots, as "order.*.paid" would "order.2026.17.paid".
// The filter may be right, so it warns only once.
func (t *Trigger) nearMissWarning() func(topic, subject []byte) {
	if t.Filter == nil || !strings.Contains(t.Filter.String(), "*") {
		return nil
	}
	wildcards := strings.NewReplacer(`\*`, `.+`, `\.#`, `(\..+)?`)
	loose, err := regexp.Compile("^" + wildcards.Replace(regexp.QuoteMeta(t.Filter.String())) + "$")
	if err != nil { // the filter is not UTF-8
		return nil
	}
	var warned atomic.Bool
	return func(topic, subject []byte) {
		if !warned.Load() && t.From.TakesBytes(topic) && loose.Match(subject) && !t.Filter.MatchBytes(subject) && !warned.Swap(true) {
			t.o.Logger.Warn(`a trigger skips an event whose subject has a dot where its filter has "*"; a final "#" matches several segments, and ids with dots belong in the payload`,
				"filter", t.Filter.String())
		}
	}
}
