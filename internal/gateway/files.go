package gateway

import "github.com/aether-gateway/gateway/internal/task/file"

func (g *Gateway) startFiles(o Options) {
	files := file.Options{Store: o.Store, Blobs: o.FileStore, MaxSize: o.MaxFileSize, MaxPayload: g.Router.MaxPayload(), Memory: g.memory, Logger: o.Logger, Now: o.Now}
	if o.Frontend != nil {
		files.BaseURL = o.Frontend.PublicURL()
	}
	g.Files = file.New(files)
	g.Maintenance.Add(g.Files.Jobs()...)
}
