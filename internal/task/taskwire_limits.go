package task

const maxID = 128

const (
	// DefaultPage and MaxPage are the default and the maximum number of tasks in a page.
	DefaultPage, MaxPage = 50, 500
	// maxPageBytes keeps a page below the clients' message size limit.
	maxPageBytes = 2 << 20
)
