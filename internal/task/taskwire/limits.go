package taskwire

// MaxID bounds the ids that a client sends, in bytes.
const MaxID = 128

const (
	// DefaultPage and MaxPage are the default and the maximum number of tasks in a page.
	DefaultPage, MaxPage = 50, 500
	// MaxPageBytes keeps a page below the clients' message size limit.
	MaxPageBytes = 2 << 20
)
