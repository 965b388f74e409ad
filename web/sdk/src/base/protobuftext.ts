import { configureTextEncoding, getTextEncoding } from "@bufbuild/protobuf/wire";

/**
 * Makes Protobuf-ES keep a U+FEFF at the start of a string, as the gateway does. Otherwise two different ids would become equal.
 * The library has this setting only for the whole process.
 */
export function keepByteOrderMarks(): void {
  const encoding = getTextEncoding();
  if (encoding.decodeUtf8(Uint8Array.of(0xef, 0xbb, 0xbf)) !== "") return;
  configureTextEncoding({
    ...encoding,
    decodeUtf8(bytes, strict) {
      const text: string = encoding.decodeUtf8(bytes, strict);
      return bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf ? `\ufeff${text}` : text;
    },
  });
}
