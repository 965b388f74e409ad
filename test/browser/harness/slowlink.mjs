// A slow network between a page and a server on this machine.

import { once } from 'node:events';
import net from 'node:net';
import { pipeline } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';

const packetBytes = 2048;

/** Returns a stage of a pipeline. All connections that use it share its rate. */
function bottleneck(kbits) {
  let freeAt = 0;
  return async function* (chunks) {
    for await (const chunk of chunks) {
      for (let at = 0; at < chunk.length; at += packetBytes) {
        const packet = chunk.subarray(at, at + packetBytes);
        // A late timer does not lower the rate.
        freeAt = Math.max(freeAt, performance.now() - 200) + (8 * packet.length) / kbits;
        await sleep(Math.max(freeAt - performance.now(), 0));
        yield packet;
      }
    }
  };
}

/** Returns an origin that leads to another at this many kbit/s in each direction. */
export async function slowLink(origin, kbits) {
  const { protocol, port } = new URL(origin);
  const [up, down] = [bottleneck(kbits), bottleneck(kbits)];
  const server = net.createServer({ noDelay: true }, (near) => {
    const far = net.connect({ port, host: '127.0.0.1', noDelay: true });
    const close = () => {
      near.destroy();
      far.destroy();
    };
    Promise.race([pipeline(near.unref(), up, far.unref()), pipeline(far, down, near)]).then(close, close);
  });
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  return `${protocol}//127.0.0.1:${server.address().port}`;
}
