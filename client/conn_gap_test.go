package client

import (
	"log/slog"
	"strings"
	"testing"
)

func TestAGapInStoredMessagesIsLoggedWithoutOnNotice(t *testing.T) {
	t.Parallel()
	for reason, stored := range map[string]bool{"retention": true, "recreated": true, "damaged": true, "unknown": true, "lagged": false, "local": false} {
		for _, onNotice := range []func(Notice){nil, func(Notice) {}} {
			var log strings.Builder
			newNotices(onNotice, slog.New(slog.NewTextHandler(&log, nil))).put(Gap{Topic: "ag::w::a::1", Reason: reason})
			if logged := strings.Contains(log.String(), "topic=ag::w::a::1 reason="+reason); logged != (stored && onNotice == nil) {
				t.Errorf("%s, OnNotice %t: the log is %q", reason, onNotice != nil, log.String())
			}
		}
	}
}
