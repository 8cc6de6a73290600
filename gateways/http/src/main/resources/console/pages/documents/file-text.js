/** The node's limit for one change set. */
const MOST_BYTES = 4 << 20;

const MARKS = new Map([[0xfffe, 'utf-16le'], [0xfeff, 'utf-16be']]);

/** @param {Uint8Array} bytes @returns {string | undefined} undefined if the bytes are no text */
function decode(bytes) {
  try {
    const text = new TextDecoder(MARKS.get((bytes[0] << 8) | bytes[1]), { fatal: true }).decode(bytes);
    return text.includes('\0') ? undefined : text;
  } catch {
    return undefined;
  }
}

/**
 * Joins files to one text of documents. Each is UTF-8, or UTF-16 with a byte-order mark.
 * @param {File[]} files
 */
export async function readFiles(files) {
  if (files.reduce((sum, file) => sum + file.size, 0) > MOST_BYTES) {
    throw new Error('The documents are larger than 4 MiB. Apply them in parts.');
  }
  const texts = await Promise.all(files.map(async (file) => {
    const text = decode(new Uint8Array(await file.arrayBuffer()));
    if (text === undefined) throw new Error(`The file ${file.name} is not UTF-8 text. Save it as UTF-8.`);
    return text.replace(/\r\n?/g, '\n');
  }));
  return texts.join('\n---\n');
}
