package isotime

import (
	"errors"
	"testing"
	"time"
	_ "time/tzdata" // the host may lack the zones
)

var tokyo = time.FixedZone("Tokyo", 9*3600)

// forms has the texts for each moment. Those without an offset are in Tokyo.
var forms = map[string][]string{
	"2030-01-31T08:00:00Z": {
		"2030-01-31T08:00:00Z", "2030-01-31t08:00:00z", "2030-01-31T08:00Z", "2030-01-31T08Z", "2030-01-31T8:00:00Z", "2030-01-31T08:00:00.000Z",
		"2030-01-31T09:00:00+0100", "2030-01-31T09:00+01", "2030-01-31 09:00:00 +0100", "2030-01-31 09:00:00+01:00", "2030-01-31T02:30-05:30",
		"20300131T080000Z", "20300131T0900+0100", "2030-01-31T17:00", "2030-01-31 17:00:00", "20300131T17",
	},
	"2030-01-31T08:00:00.123456789Z": {"2030-01-31T08:00:00,1234567891Z"},
	"2030-01-31T15:00:00Z":           {"2030-02-01", "20300201"},
}

func TestEveryFormGivesItsMoment(t *testing.T) {
	t.Parallel()
	for want, texts := range forms {
		for _, text := range texts {
			if got, err := Parse(text, tokyo); err != nil || got.UTC().Format(time.RFC3339Nano) != want {
				t.Errorf("%s is %v (%v), want %s", text, got.UTC(), err, want)
			}
		}
	}
}

func TestATimeAtAChangeOfTheClocksHasTheEarlierOffset(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ zone, text, want string }{
		{"America/New_York", "2024-03-10T01:59", "2024-03-10T06:59"},
		{"America/New_York", "2024-03-10T02:30", "2024-03-10T07:30"}, // skipped
		{"America/New_York", "2024-03-10T03:00", "2024-03-10T07:00"},
		{"America/New_York", "2024-11-03T01:30", "2024-11-03T05:30"}, // repeated
		{"America/New_York", "2024-11-03T02:00", "2024-11-03T07:00"},
		{"Europe/Berlin", "2024-03-31T02:30", "2024-03-31T01:30"},       // skipped
		{"Europe/Berlin", "2024-10-27T02:30", "2024-10-27T00:30"},       // repeated
		{"America/Santiago", "2024-09-08", "2024-09-08T04:00"},          // the day has no midnight
		{"Australia/Lord_Howe", "2024-10-06T02:15", "2024-10-05T15:45"}, // half an hour is skipped
		{"Pacific/Auckland", "2024-09-29T03:00", "2024-09-28T14:00"},
	} {
		zone, err := time.LoadLocation(c.zone)
		if err != nil {
			t.Fatal(err)
		}
		if got, err := Parse(c.text, zone); err != nil || got.Format("2006-01-02T15:04") != c.want {
			t.Errorf("%s in %s is %v (%v), want %s", c.text, c.zone, got, err, c.want)
		}
	}
}

func TestATextThatNamesNoMomentIsRejected(t *testing.T) {
	t.Parallel()
	for want, texts := range map[error][]string{
		ErrNoOffset: {"2030-01-31T09:00", "2030-01-31"},
		ErrInvalid: {
			"", "tomorrow", "2030", "2030-01", "203001", "2030-W05", "T09:00Z", "30-01-31T09:00Z", "01/02/2030", "1896163200", "PT1H",
			"2030-02-29T09:00Z", "2030-13-01T09:00Z", "2030-366T09:00Z", "2030-000T09:00Z", "2030-W53-1T09:00Z", "2030-W00-1T09:00Z", "2030-W05-8T09:00Z",
			"2030-01-31T", "2030-01-31T900Z", "2030-01-31T24:01Z", "2030-01-31T25:00Z", "2030-01-31T09:60Z", "2030-01-31T09:00:61Z",
			"2030-01-31T09:00+25", "2030-01-31T09:00+100", "2030-01-31T09:00 0100", "2030-01-31T09:00 CET", "2030-01-31T09:00[Europe/Berlin]", "2030-01-31T09:00Z\n",
			"2030-031T08:00Z", "2030031T08Z", "2030-W05-4T08:00Z", "2030-01-31T08.5Z", "2030-01-31T08:00.25Z", "2030-01-31T24:00Z", "2030-01-31T07:59:60Z",
		},
	} {
		for _, text := range texts {
			if got, err := Parse(text, nil); !errors.Is(err, want) {
				t.Errorf("%q is %v (%v), want: %v", text, got, err, want)
			}
		}
	}
}

func TestMinutesAfterAPointAreNotTakenForAFraction(t *testing.T) {
	t.Parallel()
	for _, text := range []string{"2027-01-31 09.30", "2027-01-31T09,30Z", "20270131T23.59+01", "2027-01-31 00.01"} {
		if got, err := Parse(text, tokyo); !errors.Is(err, ErrInvalid) {
			t.Errorf("%q is %v (%v)", text, got, err)
		}
	}
}

// FuzzParse compares the parser with the standard library, and reads each result again in the basic format.
func FuzzParse(f *testing.F) {
	for _, texts := range forms {
		for _, text := range texts {
			f.Add(text)
		}
	}
	f.Fuzz(func(t *testing.T, text string) {
		got, err := Parse(text, tokyo)
		for _, layout := range []string{time.RFC3339, "2006-01-02T15:04:05", time.DateOnly} {
			if want, other := time.ParseInLocation(layout, text, tokyo); other == nil && (err != nil || !got.Equal(want)) {
				t.Fatalf("%q is %v (%v), want %v", text, got, err, want)
			}
		}
		got = got.UTC()
		if err != nil || got.Year() < 1 || got.Year() > 9998 {
			return
		}
		spelled := got.Format("20060102T150405.999999999Z")
		if again, err := Parse(spelled, nil); err != nil || !again.Equal(got) {
			t.Fatalf("%q is %v, but %q is %v (%v)", text, got, spelled, again, err)
		}
	})
}
