import type { DescMessage, MessageInitShape, MessageShape } from "@bufbuild/protobuf";
import { create, toBinary } from "@bufbuild/protobuf";
import { AetherError, messageOf } from "./errors.js";
import { invalid } from "./options.js";
import { wellFormed } from "./base/text.js";

/** A call of 4 MiB is cut off by the gateway, as often as it is repeated. */
const maxFrame = 3 << 20;

/**
 * A message that can be encoded, and its size. One that cannot has to be found before it
 * gets its number: the frames behind it would wait for it.
 */
export function encodable<T extends DescMessage>(schema: T, init: MessageInitShape<T>): { message: MessageShape<T>; size: number } {
  let message: MessageShape<T>;
  let size: number;
  try {
    message = create(schema, init);
    size = toBinary(schema, message).length;
  } catch (e) {
    throw invalid(`a field has a value of the wrong type: ${messageOf(e)}`);
  }
  if (size > maxFrame) {
    throw new AetherError("ERR_PAYLOAD_TOO_LARGE", `the frame has ${size} bytes, more than ${maxFrame}`, {
      details: { limit: String(maxFrame), size: String(size) },
    });
  }
  if (!wellFormed(message)) throw invalid("a string has a lone surrogate, which UTF-8 cannot encode");
  return { message, size };
}
