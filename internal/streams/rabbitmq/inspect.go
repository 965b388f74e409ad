package rabbitmq

import (
	"context"
	"crypto/rand"
)

// Facts describe a broker and the driver's streams on it.
type Facts struct {
	// EntryLimit is [MaxEntry], or less if the broker's stream.frame_max is low.
	EntryLimit int
	// Missing is the number of streams that Open would declare.
	Missing int
	// PolicyCommand applies the configured retention. It is empty if the streams were declared with it.
	PolicyCommand string
	// Unwritable is the reason why a producer cannot be opened, such as [ErrAlarm].
	Unwritable error
}

// Inspect logs in once and reads the facts. It declares no stream and stores nothing.
func Inspect(ctx context.Context, opts Options) (Facts, error) {
	d, err := newDriver(opts)
	if err != nil {
		return Facts{}, err
	}
	defer d.Close()
	if err := d.checkTLS(ctx); err != nil {
		return Facts{}, err
	}
	ctx, cancel := context.WithTimeout(ctx, openLimit)
	defer cancel()
	f, err := call(ctx, d, "inspect streams", func() (Facts, error) {
		return onAnyEndpoint(ctx, d, func(env *environment) (Facts, error) {
			f, err := d.inspectOn(env)
			if err == nil {
				env.release()
			}
			return f, err
		})
	}, nil)
	if err == nil {
		err = d.measureFrame(ctx)
	}
	if err != nil {
		return Facts{}, err
	}
	f.EntryLimit = d.EntryLimit()
	if f.Missing == 0 {
		f.Unwritable = d.tryProducers(ctx)
	}
	return f, nil
}

func (d *Driver) inspectOn(env *environment) (f Facts, err error) {
	for _, p := range d.parts {
		exists, err := env.StreamExists(p.name)
		if err != nil {
			return f, wrapError("find stream "+p.name, env.endpoint.address(), err)
		}
		if !exists {
			f.Missing++
			continue
		}
		other, err := d.declareStream(env, p.name)
		if err != nil {
			return f, err
		}
		if other {
			f.PolicyCommand = d.policyCommand()
		}
	}
	return f, nil
}

// tryProducers opens and closes a producer on each stream, and returns the first failure.
func (d *Driver) tryProducers(ctx context.Context) error {
	for n := range d.parts {
		p, err := d.OpenProducer(ctx, n, "inspect-"+rand.Text(), func(uint64) {})
		if err == nil {
			err = p.Close()
		}
		if err != nil {
			return err
		}
	}
	return nil
}
