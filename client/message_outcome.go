package client

import aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"

// Outcome is the result of a send.
type Outcome int

// The outcomes. The zero value is that of a send without a receipt.
const (
	// OutcomeStored: the gateway stored the message. This does not imply delivery.
	OutcomeStored Outcome = iota + 1
	// OutcomeAcked: the required receivers acknowledged it; see [WithFirst] and
	// [WithAll].
	OutcomeAcked
	// OutcomeNacked: a receiver nacked it, or no receiver could acknowledge it any more;
	// see [Receipt.Reason].
	OutcomeNacked
	// OutcomeTimedOut: there was no outcome within the timeout. The message is still
	// stored.
	OutcomeTimedOut
)

// NoEligible is the reason for a tracked send that had no eligible receiver.
const NoEligible = "no_eligible_subscribers"

func (o Outcome) String() string {
	switch o {
	case OutcomeStored:
		return "stored"
	case OutcomeAcked:
		return "acked"
	case OutcomeNacked:
		return "nacked"
	case OutcomeTimedOut:
		return "timed_out"
	}
	return "unknown"
}

func receiptOutcome(s aetherv1.SendReceipt_Status) Outcome {
	switch s {
	case aetherv1.SendReceipt_STATUS_ACKED:
		return OutcomeAcked
	case aetherv1.SendReceipt_STATUS_NACKED:
		return OutcomeNacked
	case aetherv1.SendReceipt_STATUS_TIMED_OUT:
		return OutcomeTimedOut
	}
	return OutcomeStored
}
