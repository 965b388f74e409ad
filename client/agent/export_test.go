package agent

import (
	"fmt"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/base/loglimit"
)

// ForgetFieldWarnings lets a test see the warnings that a process logs only once.
func ForgetFieldWarnings() { fieldWarnings = loglimit.Limiter{} }

// RepliesTo returns the saved replies to requests with the keys from 1 to n. Each reply is its key.
func RepliesTo(source, subject string, n int) any {
	var replies []savedReply
	for i := range n {
		key := fmt.Sprint(i + 1)
		m := &client.Message{Source: source, Subject: subject, Metadata: map[string]string{client.RequestKey: key}}
		replies = append(replies, savedReply{Key: replyKeyOf(m), At: time.Now().UnixMilli(), Payload: []byte(key)})
	}
	return replies
}
