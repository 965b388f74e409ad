package pool

import (
	"cmp"
	"encoding/binary"
	"errors"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
)

// The stored form of a gateway's claims is a version byte and a list of groups. A group
// is the length and bytes of a holder, a count, and that many claims in order of
// position. A claim is the distance from the previous position, shifted left by one.
// If its low bit is set, the nacks, crashes and suspicion follow. All numbers are
// unsigned varints.
const claimsVersion = 1

var errClaims = errors.New("pool: stored claims are malformed")

// appendClaims appends one group to encoded claims. It sorts jobs.
func appendClaims(b []byte, holder string, jobs []*job) []byte {
	if len(jobs) == 0 {
		return b
	}
	if len(b) == 0 {
		b = append(b, claimsVersion)
	}
	slices.SortFunc(jobs, func(x, y *job) int { return cmp.Compare(x.Position, y.Position) })
	b = append(binary.AppendUvarint(b, uint64(len(holder))), holder...)
	b = binary.AppendUvarint(b, uint64(len(jobs)))
	previous := uint64(0)
	for _, j := range jobs {
		distance := (j.Position - previous) << 1
		previous = j.Position
		if j.Nacks == 0 && j.Crashes == 0 && j.Suspicion == 0 {
			b = binary.AppendUvarint(b, distance)
			continue
		}
		for _, n := range [...]uint64{distance | 1, uint64(j.Nacks), uint64(j.Crashes), uint64(j.Suspicion)} {
			b = binary.AppendUvarint(b, n)
		}
	}
	return b
}

// Claimed returns the positions of a stored pool's jobs in flight. It omits malformed claims, which no gateway delivers.
func Claimed(state *store.PoolState) (positions []int64) {
	for _, member := range state.Members {
		claims, _ := parseClaims(member.Claims)
		for _, claim := range claims {
			positions = append(positions, int64(claim.Position))
		}
	}
	return positions
}

// parseClaims returns encoded claims as retries that may have been delivered.
func parseClaims(b []byte) (list []store.Retry, err error) {
	if len(b) == 0 {
		return nil, nil
	}
	if b[0] != claimsVersion {
		return nil, errClaims
	}
	b = b[1:]
	number := func() uint64 {
		n, size := binary.Uvarint(b)
		if size <= 0 {
			b, err = nil, errClaims
			return 0
		}
		b = b[size:]
		return n
	}
	for len(b) > 0 {
		size := number()
		if size > uint64(len(b)) {
			return nil, errClaims
		}
		holder := string(b[:size])
		b = b[size:]
		position := uint64(0)
		for count := number(); count > 0 && err == nil; count-- {
			distance := number()
			position += distance >> 1
			r := store.Retry{Position: position, Holder: holder, Delivered: true}
			if distance&1 != 0 {
				r.Nacks, r.Crashes, r.Suspicion = int(number()), int(number()), uint8(number())
			}
			list = append(list, r)
		}
	}
	if err != nil {
		return nil, err
	}
	return list, nil
}
