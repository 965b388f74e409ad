// Decodes the response of a gRPC-Web call.
import type { DescMessage, MessageShape } from "@bufbuild/protobuf";
import { fromBinary } from "@bufbuild/protobuf";
import { Code, ConnectError } from "@connectrpc/connect";
import { grpcStatusOk, headerGrpcStatus, trailerFlag, trailerParse, validateResponse, validateTrailer } from "@connectrpc/connect/protocol-grpc-web";
import type { Head } from "./http.js";

/** An envelope begins with one byte of flags and four of length. */
const prefixBytes: number = 5;

/** Takes the head of a response, then the pieces of its body, and then its end. Each method throws if the call has failed. */
export class WebResponse<Schema extends DescMessage> implements Head {
  #headers: () => Headers = (): Headers => new Headers();
  #pieces: Uint8Array[] = []; // begin with an incomplete envelope
  #bytes: number = 0;
  #needed: number = prefixBytes;
  #succeeded: boolean = false;

  constructor(
    private readonly schema: Schema,
    private readonly received: (bytes: number) => void,
  ) {}

  begin(status: number, headers: () => Headers): void {
    this.#headers = headers;
    if (status !== 200) validateResponse(status, headers());
  }

  /** Yields the messages that a piece completes. */
  *read(piece: Uint8Array): Generator<MessageShape<Schema>> {
    this.received(piece.length);
    this.#pieces.push(piece);
    this.#bytes += piece.length;
    if (this.#bytes < this.#needed) return;
    let rest: Uint8Array = joined(this.#pieces, this.#bytes);
    for (this.#needed = neededBy(rest); rest.length >= this.#needed; this.#needed = neededBy(rest)) {
      // A copy, because the bytes of a message's fields keep their whole buffer alive.
      const data: Uint8Array = new Uint8Array(rest.subarray(prefixBytes, this.#needed));
      if (this.#succeeded || (rest[0] !== 0 && rest[0] !== trailerFlag)) throw new ConnectError("protocol error: unexpected envelope", Code.Internal);
      if (rest[0] === trailerFlag) this.#takeTrailer(trailerParse(data));
      else yield fromBinary(this.schema, data);
      rest = rest.subarray(this.#needed);
    }
    this.#pieces = rest.length > 0 ? [rest] : [];
    this.#bytes = rest.length;
  }

  end(): void {
    if (this.#bytes > 0) throw new ConnectError("protocol error: incomplete envelope", Code.InvalidArgument);
    if (this.#succeeded) return;
    // A proxy may put the status of an empty response into its headers.
    throw validateResponse(200, this.#headers()).headerError ?? new ConnectError("missing trailer", Code.Unknown);
  }

  #takeTrailer(trailer: Headers): void {
    if (trailer.get(headerGrpcStatus) !== grpcStatusOk) validateTrailer(trailer, this.#headers());
    this.#succeeded = true;
  }
}

/** Returns the size of the first envelope, or that of a prefix if the bytes do not tell it yet. */
function neededBy(bytes: Uint8Array): number {
  return prefixBytes + (bytes.length < prefixBytes ? 0 : new DataView(bytes.buffer, bytes.byteOffset).getUint32(1));
}

function joined(pieces: Uint8Array[], bytes: number): Uint8Array {
  if (pieces[0]?.length === bytes) return pieces[0];
  const whole: Uint8Array = new Uint8Array(bytes);
  let offset: number = 0;
  for (const piece of pieces) {
    whole.set(piece, offset);
    offset += piece.length;
  }
  return whole;
}
